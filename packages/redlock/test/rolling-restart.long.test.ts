import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { createLocks, type LockManager } from "@holdfast/core";
import { until } from "@holdfast/test-servers";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { redlock } from "../src/index.ts";
import { driverTimersGone, Servers } from "./servers.ts";

/** The default TTL. The default of `ttlMsMax` would only lengthen the restart guard and the pauses. */
const TTL_MS_MAX = 10_000;
const GUARD_TIMEOUT_MS = 3 * TTL_MS_MAX;
/** Each server is the lead of about a third of these elections. */
const NAMES = Array.from({ length: 30 }, (_, index) => `job/${index}`);

afterAll(driverTimersGone);

/** A server that does not respond to `doctor` in time may or may not abstain, so such a check is repeated. */
async function isAnyAbstaining(locks: LockManager): Promise<boolean> {
  let report = "";
  await until("every server responds to doctor", async () => {
    report = (await locks.doctor()).map(({ what }) => what).join("\n");
    return !report.includes("cannot vote");
  });
  return report.includes("abstains");
}

test("G-03 leaders with two standbys keep their leases while all servers are restarted as the manual describes", async () => {
  const servers = await Servers.start(3);
  onTestFinished(() => servers.close());
  const open = (): LockManager => {
    const locks = createLocks({ provider: redlock({ urls: servers.urls, ttlMsMax: TTL_MS_MAX }) });
    servers.defer(() => locks.close());
    return locks;
  };
  /** Like `holdfast doctor`, each check uses a new client. */
  const haveAllVotes = async (): Promise<boolean> => {
    await using locks = open();
    return !(await isAnyAbstaining(locks));
  };
  await until("the new servers vote", haveAllVotes, GUARD_TIMEOUT_MS);

  const terms: string[] = [];
  const endings: unknown[] = [];
  const campaign = (candidate: string): void => {
    const locks = open();
    for (const name of NAMES) {
      const leading = locks.lead(name, async ({ signal }) => {
        terms.push(candidate);
        await once(signal, "abort");
        endings.push(signal.reason);
      });
      leading.catch((error: unknown) => endings.push(error));
    }
  };
  campaign("leader");
  await until("every election has a leader", () => terms.length === NAMES.length);
  campaign("first standby");
  campaign("second standby");

  for (const server of servers.all) {
    // These servers have no persistence, so they restart empty.
    await server.restart({ keepData: true });
    expect(await haveAllVotes()).toBe(false);
    await until("the server no longer abstains", haveAllVotes, GUARD_TIMEOUT_MS);
    // This fixed pause is a step of the procedure.
    await sleep(TTL_MS_MAX);
    const holders = await Promise.all(NAMES.map((name) => holdersOf(servers, name)));
    expect(NAMES.filter((_, index) => holders[index]?.size !== 1)).toEqual([]);
    expect(endings).toEqual([]);
  }
  expect(terms).toEqual(NAMES.map(() => "leader"));
}, 240_000);

/** Returns the holder IDs that the servers store for a lock. A server without the lock adds undefined. */
async function holdersOf(servers: Servers, name: string): Promise<ReadonlySet<string | undefined>> {
  return new Set((await servers.stored(name)).map((value) => value?.split(":")[0]));
}
