import { strategies } from "@holdfast/backends/bench/strategies";
import type { LockClient, Strategy } from "@holdfast/backends/bench/strategy";
import { RespClient, until } from "@holdfast/test-servers";
import { Etcd3 } from "etcd3";
import { afterAll, beforeAll, expect, test } from "vitest";
import { CorePinning } from "../src/harness/machine/core-pinning.ts";
import { usingOf } from "../src/harness/processes/using-of.ts";
import type { ServerUnderTest } from "../src/harness/servers/server-under-test.ts";
import { Servers } from "../src/harness/servers/servers.ts";

const START_MS_MAX = 180_000;
/** Long enough for every library to renew in time, even on a busy machine. */
const RENEWED_TTL_MS = 5_000;
const ETCD_TTL_MS = 2_000;

const open = new Set<LockClient>();
const servers = new Servers();

beforeAll(async () => {
  await servers.start(strategies, new CorePinning(undefined), () => {});
}, START_MS_MAX);

afterAll(async () => {
  try {
    await Promise.all([...open].map((client) => client.close()));
    for (const url of redisServers().flatMap(({ urls }) => urls)) {
      await using redis = await RespClient.connect(addressOf(url));
      await until("only this connection is left", async () => {
        return String(await redis.command("CLIENT", "LIST")).match(/^id=/gm)?.length === 1;
      });
    }
  } finally {
    await servers.stop();
  }
}, START_MS_MAX);

function redisServers(): readonly ServerUnderTest[] {
  return onRedis
    .map((one) => servers.of(one))
    .reduce((most, some) => (some.length > most.length ? some : most), []);
}

function addressOf(url: string): { readonly host: string; readonly port: number } {
  const { hostname, port } = new URL(url);
  return { host: hostname, port: Number(port) };
}

async function connect(strategy: Strategy): Promise<LockClient> {
  const missing = servers.missing(strategy);
  if (missing !== undefined) throw new Error(missing);
  const client = await strategy.open(servers.targetOf(strategy));
  open.add(client);
  return client;
}

async function cycle(client: LockClient, name: string): Promise<void> {
  await client.release(name, await client.acquire(name));
}

/** Whether a server of the strategy has a key for the name. */
async function isStored(strategy: Strategy, name: string): Promise<boolean> {
  const [server] = servers.of(strategy);
  await using redis = await RespClient.connect(addressOf(server?.urls[0] ?? ""));
  return String(await redis.command("KEYS", `*${name}*`)) !== "";
}

const onRedis = strategies.filter(({ backend }) => backend === "redis");

/** Returns the matching strategies as `[id, strategy]` rows for `test.each`. */
function each(wanted: (strategy: Strategy) => boolean): readonly (readonly [string, Strategy])[] {
  return strategies.filter(wanted).map((strategy) => [strategy.id, strategy] as const);
}

test.each(each(({ waits }) => !waits))(
  "%s rejects an acquire of a held lock",
  async (id, strategy) => {
    const client = await connect(strategy);
    const other = await connect(strategy);
    const holding = await client.acquire(id);
    await expect(other.acquire(id)).rejects.toThrow();
    await expect(client.acquire(id)).rejects.toThrow();
    await client.release(id, holding);
    await cycle(other, id);
    await cycle(client, id);
  },
);

test.each(each(({ waits }) => waits))("%s waits for a lock that is held", async (id, strategy) => {
  const client = await connect(strategy);
  // In-process locks are scoped to one client, whereas other backends are shared between clients.
  const other = strategy.backend === "process" ? client : await connect(strategy);
  const holding = await client.acquire(id);
  const order: string[] = [];
  const waiting = other.acquire(id).then((next) => {
    order.push("granted");
    return next;
  });
  await cycle(client, `${id}:another`);
  order.push("released");
  await client.release(id, holding);
  await other.release(id, await waiting);
  expect(order).toEqual(["released", "granted"]);
  await cycle(client, id);
});

test.each(each(({ waits }) => waits))("%s runs one callback at a time", async (id, strategy) => {
  const client = await connect(strategy);
  const other = strategy.backend === "process" ? client : await connect(strategy);
  const steps: string[] = [];
  let second: Promise<void> | undefined;
  await usingOf(client)(`${id}:callback`, async () => {
    second = usingOf(other)(`${id}:callback`, async () => void steps.push("second starts"));
    await cycle(client, `${id}:another`);
    steps.push("first ends");
  });
  await second;
  expect(steps).toEqual(["first ends", "second starts"]);
});

test.each(each(({ abilities }) => abilities.fencing))(
  "%s gives each holder a larger token",
  async (id, strategy) => {
    const client = await connect(strategy);
    const tokens: (bigint | undefined)[] = [];
    for (let turn = 0; turn < 3; turn += 1) {
      const holding = await client.acquire(id);
      tokens.push(client.token?.(holding));
      await client.release(id, holding);
    }
    const [first = 0n, second = 0n, third = 0n] = tokens;
    expect(first).toBeGreaterThan(0n);
    expect(second).toBeGreaterThan(first);
    expect(third).toBeGreaterThan(second);
  },
);

test.each(each(() => true))(
  "%s implements the methods for its declared features",
  async (_id, strategy) => {
    const client = await connect(strategy);
    expect(client.token !== undefined).toBe(strategy.abilities.fencing);
    expect(client.onLost !== undefined).toBe(strategy.abilities.lossSignal);
  },
);

test.each(each(({ isPeer }) => isPeer !== true))(
  "the non-peer strategy %s is Holdfast or a raw driver",
  (id, { about, waits }) => {
    expect(waits ? about : id).toMatch(/^(?:raw-|Holdfast )/);
  },
);

test("ids are unique, and every baseline strategy exists", () => {
  const ids = strategies.map(({ id }) => id);
  expect(new Set(ids).size).toBe(ids.length);
  expect(ids).toEqual(expect.arrayContaining(strategies.flatMap((one) => one.comparedWith)));
});

test("Redis strategies renew locks and report losses as their features declare", async () => {
  const notified = new Set<string>();
  for (const strategy of onRedis) {
    const client = await connect(strategy);
    const holding = await client.acquire(`held:${strategy.id}:`, { ttlMs: RENEWED_TTL_MS });
    client.onLost?.(holding, () => notified.add(strategy.id));
  }
  const unrenewed = onRedis.filter(({ abilities }) => !abilities.renewal);
  await until("the unrenewed locks have expired", async () => {
    const stored = await Promise.all(unrenewed.map((one) => isStored(one, `held:${one.id}:`)));
    return !stored.includes(true);
  });
  const renewed = onRedis.filter(({ abilities }) => abilities.renewal);
  for (const one of renewed) expect(await isStored(one, `held:${one.id}:`), one.id).toBe(true);
  expect([...notified]).toEqual([]);
  for (const url of redisServers().flatMap(({ urls }) => urls)) {
    await using redis = await RespClient.connect(addressOf(url));
    await redis.command("FLUSHALL");
  }
  const signalling = onRedis.filter(({ abilities }) => abilities.lossSignal).map(({ id }) => id);
  await until(
    "every library with a loss signal has reported the loss",
    () => notified.size === signalling.length,
  );
  expect([...notified].sort()).toEqual(signalling.sort());
});

test("etcd3's lock is renewed beyond its TTL", async () => {
  const strategy = strategies.find(({ id }) => id === "etcd3-lock") as Strategy;
  const client = await connect(strategy);
  const holding = await client.acquire("renewed", { ttlMs: ETCD_TTL_MS });
  const etcd = new Etcd3({ hosts: servers.of(strategy)[0]?.urls[0] ?? "" });
  // An unrenewed lease granted after the lock's lease. When it expires, the lock's original TTL has passed too.
  const lease = etcd.lease(ETCD_TTL_MS / 1_000, { autoKeepAlive: false });
  await lease.put("unrenewed").value("");
  await until(
    "the unrenewed lease has expired",
    async () => (await etcd.get("unrenewed")) === null,
  );
  expect(await etcd.get("renewed").exists()).toBe(true);
  await client.release("renewed", holding);
  expect(await etcd.get("renewed").exists()).toBe(false);
  etcd.close();
});
