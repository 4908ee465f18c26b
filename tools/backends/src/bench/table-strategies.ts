import type { Lock } from "@verrou/core";
import { contentionTargets, type WorkloadProfile } from "./bench-profile.ts";
import { holdfastStrategy, urlOf } from "./holdfast-strategy.ts";
import {
  type LockClient,
  NO_ABILITIES,
  requireUrl,
  type Strategy,
  WORKLOAD_PAUSE_MS,
} from "./strategy.ts";
import { verrouClient, verrouSettings } from "./verrou-client.ts";

/** A backend that stores leases in a database table. */
interface TableBackend {
  readonly id: string;
  readonly title: string;
  readonly packageName: string;
  /** Connects the baseline, which inserts a row to acquire a lock and deletes the row to release it. */
  openRaw(url: string): Promise<LockClient<void>>;
  /** The Knex client for verrou's database driver, if verrou supports the database. */
  readonly knexClient?: string;
}

/** Holdfast, raw statements and verrou on one database. */
export function tableStrategies(backend: TableBackend): readonly Strategy[] {
  const { id, title, packageName, knexClient } = backend;
  return [
    holdfastStrategy({
      id,
      about: `Holdfast on a lease table in ${title}`,
      backend: id,
      abilities: { waitsWithoutPolling: false },
      comparedWith: [`raw-${id}`],
      packageName,
      cliUrl: urlOf,
    }),
    {
      id: `raw-${id}`,
      about: `baseline: one insert and one delete in ${title}`,
      backend: id,
      abilities: NO_ABILITIES,
      comparedWith: [],
      waits: false,
      open: (target) => backend.openRaw(requireUrl(target)),
    },
    ...(knexClient === undefined
      ? []
      : [verrou(backend, knexClient), verrou(backend, knexClient, WORKLOAD_PAUSE_MS)]),
  ];
}

export const TABLE_WORKLOAD: WorkloadProfile = {
  remains:
    "the lease table remains, with an idle row for each name until an active client deletes it",
};

export function tableTargets(id: string): string {
  return `
uncontended · 1 caller
  commandsPerCycle        at most 2.1    ${id}
uncontended · 64 callers
  commandsPerCycle        at most 0.4    ${id}
${contentionTargets(id, 3.5)}`;
}

/** The targets of a service that bills or limits requests. A takeover may take the TTL, 2 s of padding and 1 s more. */
export function serviceTargets(id: string, cycleCommandsMax: number): string {
  return `
uncontended · 1 caller
  commandsPerCycle        at most ${cycleCommandsMax} ${id}
polling · ttl 2 s
  firstCycleCommands      at most 3      ${id}
  waitCommandsPerSecond   at most 2      ${id}
  takeoverMs              at most 5000   ${id}`;
}

function verrou({ id, title }: TableBackend, client: string, pauseMs?: number): Strategy {
  const isTuned = pauseMs !== undefined;
  return {
    id: `verrou-${id}${isTuned ? "-tuned" : ""}`,
    about: `package @verrou/core 0.5 on its Knex store in ${title}${isTuned ? ", tuned" : ""}`,
    backend: id,
    isPeer: true,
    packageName: "@verrou/core",
    abilities: NO_ABILITIES,
    comparedWith: [`raw-${id}`],
    waits: true,
    async open(target): Promise<LockClient<Lock>> {
      const { default: knex } = await import("knex");
      const { LockFactory } = await import("@verrou/core");
      const { knexStore } = await import("@verrou/core/drivers/knex");
      const connection = knex({ client, connection: requireUrl(target).replace("+table", "") });
      const settings = verrouSettings(pauseMs, target);
      const locks = new LockFactory(knexStore({ connection }).factory(), settings);
      // The store creates its table in the background, and Knex leaks a timer if it is closed meanwhile.
      await locks.createLock("bench:ready").isLocked();
      return verrouClient(locks, () => connection.destroy());
    },
  };
}
