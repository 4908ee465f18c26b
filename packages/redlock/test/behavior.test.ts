import { setTimeout } from "node:timers/promises";
import { type RedisServer, startRedis, startRedisMany, until } from "@holdfast/test-servers";
import { afterAll, beforeAll, expect, test } from "vitest";

/** Verifies the Redis and driver behaviour that this package relies on. If a test fails, review the protocol. */
let servers: readonly RedisServer[];

beforeAll(async () => {
  servers = await startRedisMany(2);
});

afterAll(() => Promise.all(servers.map((server) => server.stop())));

async function infoOf(server: RedisServer, field: string): Promise<string> {
  const info = String(await server.command("INFO", "server"));
  return new RegExp(`^${field}:(.*)\\r$`, "m").exec(info)?.[1] ?? "";
}

test("a run_id identifies a server at any address and changes on each start", async () => {
  const [first, second] = servers as [RedisServer, RedisServer];
  const runId = await infoOf(first, "run_id");
  expect(runId).toMatch(/^[0-9a-f]{40}$/);
  expect(await infoOf(second, "run_id")).not.toBe(runId);
  await first.restart({ keepData: false });
  expect(await infoOf(first, "run_id")).not.toBe(runId);
});

test("the uptime of a server that was just started is in whole seconds from zero", async () => {
  await using server = await startRedis();
  const uptime = Number(await infoOf(server, "uptime_in_seconds"));
  expect(uptime).toBeLessThanOrEqual(5);
  await until("it counts", async () => {
    return Number(await infoOf(server, "uptime_in_seconds")) > uptime;
  });
});

test("FLUSHALL keeps the run_id, so only a marker key can detect it", async () => {
  const [, server] = servers as [RedisServer, RedisServer];
  const runId = await infoOf(server, "run_id");
  await server.command("SET", "marker", "here");
  await server.command("FLUSHALL");
  expect(await server.command("EXISTS", "marker")).toBe(0);
  expect(await infoOf(server, "run_id")).toBe(runId);
});

test("a paused server accepts connections and executes their commands when it resumes", async () => {
  const [, server] = servers as [RedisServer, RedisServer];
  await server.pause();
  const client = await server.connect();
  const reply = client.command("SET", "late", "1");
  expect(await Promise.race([reply, setTimeout(60, "no reply")])).toBe("no reply");
  client.close();
  await expect(reply).rejects.toThrow("closed");
  await server.resume();
  await until("it was executed", async () => (await server.command("GET", "late")) === "1");
});
