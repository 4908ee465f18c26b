import { createLocks } from "@holdfast/core";
import {
  clockShim,
  type RedisServer,
  ServerClock,
  skipNote,
  startRedis,
  startRedisCluster,
} from "@holdfast/test-servers";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { redis } from "../src/index.ts";

const MINUTE_MS = 60_000;
const HOUR_MS = 3_600_000;
const TTL_MS = 60_000;

const canRun = clockShim().available;
const without = skipNote(canRun, "Linux and a C compiler");

describe.runIf(canRun)(`the clock of the server jumps${without}`, () => {
  let server: RedisServer;
  let clock: ServerClock;

  beforeAll(async () => {
    clock = new ServerClock();
    server = await startRedis({ clock });
  });

  afterAll(async () => {
    await server.stop();
    clock[Symbol.dispose]();
  });

  test("after a forward jump, the lock expires early, the next token is larger, and a renewal detects the loss", async () => {
    await using locks = createLocks({ provider: redis({ url: server.url }), ttlMs: TTL_MS });
    await using others = createLocks({ provider: redis({ url: server.url }), ttlMs: TTL_MS });
    const held = await locks.acquire("a");
    clock.jump(HOUR_MS);
    const next = await others.acquire("a", { waitMs: 0 });
    expect(next.fencingToken).toBeGreaterThan(held.fencingToken);
    await expect(held.renew()).rejects.toMatchObject({ code: "LEASE_LOST" });
    expect(held.signal.aborted).toBe(true);
    await next.release();
  });

  test("after a backward jump, the lock stays held, can be renewed and released, and tokens keep increasing", async () => {
    await using locks = createLocks({ provider: redis({ url: server.url }), ttlMs: TTL_MS });
    await using others = createLocks({ provider: redis({ url: server.url }), ttlMs: TTL_MS });
    const held = await locks.acquire("a");
    clock.jump(-2 * HOUR_MS);
    expect(Number(await server.command("PTTL", "holdfast:{a}"))).toBeGreaterThan(HOUR_MS);
    expect(await others.tryAcquire("a")).toBeUndefined();

    await held.renew();
    expect(await held.release()).toBe("released");
    let last = held.fencingToken;
    for (let count = 1; count <= 3; count += 1) {
      const lease = await others.acquire("a");
      expect(lease.fencingToken).toBeGreaterThan(last);
      last = lease.fencingToken;
      await lease.release();
    }
  });
});

test.runIf(canRun)(
  `G-04 a cluster keeps a name's counter until its clock is 10 minutes past it${without}`,
  async () => {
    using clock = new ServerClock();
    await using cluster = await startRedisCluster({ masterCount: 1, isReplicated: false, clock });
    const url = `redis+cluster://${cluster.addresses[0]}`;
    await using locks = createLocks({ provider: redis({ url }), ttlMs: TTL_MS });
    const node = await cluster.masterOf("{a}");
    let last = 0n;
    // A step back is followed by a token from the counter, and then by more than the counter's TTL.
    for (const minutes of [0, -180, 90, 0, 60, 45, -9]) {
      clock.jump(minutes * MINUTE_MS);
      const options = minutes === 0 ? { shared: true } : {};
      const token = await locks.using("a", ({ fencingToken }) => fencingToken, options);
      expect(token).toBeGreaterThan(last);
      last = token;
    }
    clock.jump(20 * MINUTE_MS);
    expect(await node.command("EXISTS", "holdfast:{a}:f")).toBe(0);
    clock.jump(-9 * MINUTE_MS);
    expect((await locks.acquire("a")).fencingToken).toBeGreaterThan(last);
  },
);
