import { fixtures } from "@holdfast/backends";
import {
  backendOf,
  serverCountOf,
  strategiesOf,
  workloadStrategies,
} from "@holdfast/backends/bench/strategies";
import type { Strategy, Target } from "@holdfast/backends/bench/strategy";
import type { ServerUnderTest } from "../harness/servers/server-under-test.ts";
import type { ClientSource } from "./open-client.ts";
import type { RowLabel } from "./workload-result.ts";

type ServerSetup = Pick<Strategy, "backend" | "servers" | "hasServerDown">;

/** A backend or another library that gets a row. */
export interface Candidate {
  readonly label: RowLabel;
  readonly source: ClientSource;
  /** Whether its locks exclude only the callers of one process. */
  readonly isInProcess: boolean;
  /** Whether `--latency` knows the addresses of its servers. */
  readonly hasAddresses: boolean;
  /** Replaces the default time limit of the warm-up. */
  readonly warmUpSeconds: number | undefined;
  /** Why it cannot be measured. */
  readonly missing: string | undefined;
  /** A server that runs only while the clients connect. No other candidate uses it. */
  readonly downServer?: Pick<ServerUnderTest, "fail" | "heal"> | undefined;
}

/** Holdfast on advisory locks with `fencing: false`. It is the like-for-like rival of the plain pool, which has no tokens. */
export const UNFENCED = "postgres-unfenced";

export const defaultStrategies: readonly Strategy[] = fixtures
  .filter(({ bench }) => bench?.workload?.isDefault)
  .flatMap((fixture) => strategiesOf(fixture).slice(0, 1));

/** With `hasPeers`, follows each strategy with the other libraries that use the same servers, and with {@link UNFENCED}. */
export function withPeers(strategies: readonly Strategy[], hasPeers: boolean): readonly Strategy[] {
  const peers = workloadStrategies.filter(
    ({ id, isPeer }) => hasPeers && (isPeer || id === UNFENCED),
  );
  const peersOf = (strategy: Strategy) => peers.filter((peer) => sharesServers(peer, strategy));
  return [...new Set(strategies.flatMap((strategy) => [strategy, ...peersOf(strategy)]))];
}

/** The strategy that represents Holdfast on these servers. */
export function holdfastOn(servers: ServerSetup): Strategy | undefined {
  return workloadStrategies.find((other) => !other.isPeer && sharesServers(other, servers));
}

export function strategyCandidate(
  strategy: Strategy,
  target: Target,
  missing: string | undefined,
): Candidate {
  const { id: strategyId, about, isPeer = false } = strategy;
  return {
    label: { id: rowIdOf(strategy), about, isPeer, group: groupIdOf(strategy) },
    source: { strategyId, target },
    isInProcess: backendOf(strategy) === undefined,
    hasAddresses: serverCountOf(strategy) > 0,
    warmUpSeconds: backendOf(strategy)?.bench?.workload?.warmUpSeconds,
    missing,
  };
}

/** The id of the row that represents Holdfast on the strategy's servers. */
export function groupIdOf(strategy: Strategy): string {
  return rowIdOf(holdfastOn(strategy) ?? strategy);
}

function sharesServers(one: Strategy, other: ServerSetup): boolean {
  return (
    one.backend === other.backend &&
    (one.servers ?? 1) === (other.servers ?? 1) &&
    one.hasServerDown === other.hasServerDown
  );
}

/** The strategy that represents a backend is named after the backend. */
export function rowIdOf({ id }: Strategy): string {
  return fixtures.find((fixture) => strategiesOf(fixture)[0]?.id === id)?.id ?? id;
}
