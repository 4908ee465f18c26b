import path from "node:path";
import { startZookeeperEnsemble, until, type ZookeeperServer } from "@holdfast/test-servers";
import { afterAll, expect, test } from "vitest";
import { childrenOf, locksAt, withConnection } from "./clients.ts";
import { ensureJdk } from "./jdk.ts";

await ensureJdk();
// Java runs a source file that follows its options, and passes the rest of the command as arguments.
const ensemble = await startZookeeperEnsemble({
  javaFlags: [path.join(import.meta.dirname, "DivergingServer.java")],
});
afterAll(() => ensemble[Symbol.asyncDispose]());
const leader = await ensemble.leader();
const follower = ensemble.members.find((member) => member !== leader) as ZookeeperServer;

/** Creates a lock whose queue starts with a node that only the followers have. */
async function createStaleLock(name: string): Promise<void> {
  const parent = `/holdfast/${name}`;
  await withConnection(leader, async (connection) => {
    for (const node of ["/holdfast", parent, `${parent}/uses-sequence-zero`])
      await connection.create(node, "persistent");
  });
  await until("the follower has diverged", async () =>
    (await childrenOf(follower, parent)).includes("_c_dead-lock-0000000000"),
  );
}

const MODES = [
  ["mutex", {}],
  ["read lock", { shared: true }],
  ["semaphore", { atMost: 2 }],
] as const;

test.each(MODES)(
  "G-15 a %s is granted behind a node that only the client's server still has",
  async (title, mode) => {
    const name = `stale ${title}`;
    await createStaleLock(name);
    const locks = locksAt(follower);
    const attempt = await locks.tryAcquire(name, mode);
    expect(await attempt?.release()).toBe("released");

    const holder = await locksAt(leader).acquire(name);
    const waiting = locks.acquire(name, { ...mode, waitMs: 15_000 });
    await until("the waiter is queued", async () => {
      return (await childrenOf(leader, `/holdfast/${name}`)).length === 3;
    });
    await holder.release();
    expect((await waiting).fencingToken).toBeGreaterThan(holder.fencingToken);
  },
);

test("G-01 a real holder behind a stale node still excludes other clients", async () => {
  await createStaleLock("stale and held");
  await using _holder = await locksAt(follower).acquire("stale and held");
  const locks = locksAt(follower);
  expect(await locks.tryAcquire("stale and held")).toBeUndefined();
  await expect(locks.acquire("stale and held", { waitMs: 3_000 })).rejects.toMatchObject({
    code: "WAIT_TIMEOUT",
  });
});

test.each(MODES)(
  "breakLock removes the holder of a %s behind a stale node",
  async (title, mode) => {
    const name = `stale and broken ${title}`;
    await createStaleLock(name);
    const locks = locksAt(follower);
    expect(await locks.breakLock(name, { any: true })).toBe(false);

    const holder = await locksAt(leader).acquire(name, mode);
    expect(await locks.breakLock(name, { any: true })).toBe(true);
    await expect(holder.renew()).rejects.toMatchObject({ code: "LEASE_LOST" });
  },
);

test("inspect skips a stale node, so that its incarnation breaks the holder but no waiter", async () => {
  const name = "stale and inspected";
  await createStaleLock(name);
  const locks = locksAt(follower);
  expect(await locks.inspect(name)).toMatchObject({ held: false, waiters: 0 });

  const { fencingToken } = await locksAt(leader).acquire(name);
  const waiting = locksAt(leader).acquire(name);
  await until("the waiter is queued", async () => (await locks.inspect(name)).waiters === 1);
  const state = await locks.inspect(name);
  expect(state).toMatchObject({ held: true, fencingToken });
  const target = { incarnation: state.incarnation ?? "" };
  expect(await locks.breakLock(name, target)).toBe(true);
  const next = await waiting;
  expect(await locks.breakLock(name, target)).toBe(false);
  await next.renew();
});
