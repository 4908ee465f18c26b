import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, test } from "vitest";
import { type FaultProxy, startFaultProxy, until } from "../../tools/test-servers/src/index.ts";
import { backends, PATIENCE_MS, usePackage } from "./subject.ts";

/** The round trips from the release of a set's first name until its work starts, by backend. */
const ROUND_TRIPS_MAX: Readonly<Record<string, number>> = {
  redis: 2,
  postgres: 3,
  "postgres-table": 3,
  etcd: 5,
};
const NAME_COUNT = 20;
/** The simulated distance. It leaves a loaded machine time to send every request that a response allows. */
const ROUND_MS = 200;

const useBackend = usePackage();

/** Runs `trigger`, and then delivers the client's requests in rounds. Returns the number of rounds until `call` settles. */
async function countRoundTrips(
  proxy: FaultProxy,
  trigger: () => Promise<unknown>,
  call: Promise<unknown>,
): Promise<number> {
  let count = 0;
  proxy.hold("to-server");
  await trigger();
  const ended = call.then(() => true);
  while (!(await Promise.race([ended, sleep(ROUND_MS, false)]))) {
    if (proxy.traffic("to-server").waitingBytes === 0) continue;
    count += 1;
    proxy.deliver("to-server");
    proxy.hold("to-server");
  }
  proxy.deliver("to-server");
  return count;
}

describe.each(backends.filter(({ id }) => id in ROUND_TRIPS_MAX))("on $id", (fixture) => {
  const subject = useBackend(fixture);
  const countMax = ROUND_TRIPS_MAX[fixture.id] ?? 0;

  test.each([
    ["its first name", 1],
    ["a set of the same names", NAME_COUNT],
  ])(
    `a set of ${NAME_COUNT} that has waited for %s starts within ${countMax} round trips`,
    async (_, heldCount) => {
      // The table's URL names its pooler, which is the last server.
      const target = subject.deployment.servers.at(-1)?.address;
      expect.assert(target);
      await using proxy = await startFaultProxy({ target });
      const url = subject.url.replace(`:${target.port}`, `:${proxy.port}`);
      await using near = await subject.open("connectLocks");
      await using distant = await subject.open("connectLocks", {}, url);

      async function waitBehindHolder(): Promise<number> {
        const prefix = crypto.randomUUID();
        const names = Array.from({ length: NAME_COUNT }, (_, at) => `${prefix}/${at + 10}`);
        const holder = await near.acquireAll(names.slice(0, heldCount));
        const call = distant.acquireAll(names, { waitMs: PATIENCE_MS });
        await until("the set waits, and has released its other names", async () => {
          if ((await near.inspect(`${prefix}/10`)).waiters !== 1) return false;
          const states = await Promise.all(
            names.slice(heldCount).map((name) => near.inspect(name)),
          );
          return states.every(({ held }) => !held);
        });
        const count = await countRoundTrips(proxy, () => holder.release(), call);
        await (await call).release();
        return count;
      }

      // The first wait also opens connections and prepares statements.
      await waitBehindHolder();
      const count = await waitBehindHolder();
      expect(count).toBeGreaterThan(0);
      expect(count).toBeLessThanOrEqual(countMax);
    },
  );
});
