// The `latest` check runs this program in a project that has `holdfast` and the latest drivers. The adapter reads a
// client's database and key prefix from private fields. If those change, locks move to other keys without an error.
import assert from "node:assert/strict";
import { tracingChannel } from "node:diagnostics_channel";
import { once } from "node:events";
import { test } from "node:test";
import { createLocks } from "holdfast";
import { redis } from "holdfast/redis";
import { Redis } from "ioredis";
import { createCluster, createSentinel } from "redis";

const { redisUrl, clusterNodes, masterName, sentinels } = JSON.parse(process.argv[2]);
const DATABASE = 3;
const SENTINEL = { name: masterName, sentinels };

function openIoredis(context, ...options) {
  const client = new Redis(...options);
  context.after(() => client.disconnect());
  return client;
}

/** Takes a lock, and asserts that its key is in the database and under the key prefix of `observer`. */
async function assertLockIsVisible(options, observer, afterConnecting) {
  const locks = createLocks({ provider: redis(options), waitMs: 20_000, unavailableMs: 20_000 });
  const name = crypto.randomUUID();
  try {
    await locks.ping();
    afterConnecting?.();
    const count = await locks.using(name, () => observer.exists(`holdfast:{${name}}`));
    assert.equal(count, 1, "the lock is in another database, or has another key prefix");
  } finally {
    await locks.close();
  }
}

test("a tracer of ioredis sees the error or the reply of a lock command", async (context) => {
  const client = openIoredis(context, redisUrl);
  await client.script("FLUSH");
  const spans = [];
  const tracer = { asyncEnd: (span) => spans.push(span) };
  const channel = tracingChannel("ioredis:command");
  channel.subscribe(tracer);
  context.after(() => channel.unsubscribe(tracer));
  await assertLockIsVisible({ client }, client);
  assert.ok(spans.some(({ command, error }) => /^evalsha$/i.test(command) && error));
  assert.ok(spans.some(({ command, result }) => /^eval$/i.test(command) && result));
});

test("the replacement of a silent ioredis client uses its selected database", async (context) => {
  const client = openIoredis(context, redisUrl);
  await client.select(DATABASE);
  const observer = openIoredis(context, redisUrl, { db: DATABASE });
  await assertLockIsVisible({ client, commandTimeoutMs: 1_000 }, observer, () =>
    client.stream.cork(),
  );
});

test("an ioredis client's selected database applies during and after a reconnection", async (context) => {
  const observer = openIoredis(context, { ...SENTINEL, db: DATABASE });
  const client = openIoredis(context, SENTINEL);
  await client.select(DATABASE);
  client.disconnect(true);
  await once(client, "connect");
  // The driver selects the database again only after its handshake.
  client.stream.pause();
  await assertLockIsVisible({ client }, observer);
  assert.equal(client.status, "connect");
  client.stream.resume();
  await once(client, "ready");
  await assertLockIsVisible({ client }, observer);
});

test("a node-redis Cluster client's keyPrefix applies", async (context) => {
  const rootNodes = clusterNodes.map((socket) => ({ socket }));
  const client = await createCluster({ rootNodes, keyPrefix: "app:" }).connect();
  context.after(() => client.destroy());
  await assertLockIsVisible({ client }, client);
});

test("a node-redis Sentinel client's keyPrefix applies", async (context) => {
  const options = { name: masterName, sentinelRootNodes: sentinels, keyPrefix: "app:" };
  const client = await createSentinel(options).connect();
  context.after(() => client.destroy());
  await assertLockIsVisible({ client }, client);
});
