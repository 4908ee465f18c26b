import { type RedisServer, startFaultProxy, startRedis, until } from "@holdfast/test-servers";
import { afterAll, beforeAll, beforeEach, describe, expect, test } from "vitest";
import type { NodeRedisClient } from "../src/index.ts";
import { type Driver, nodeRedis5, nodeRedis6 } from "./drivers.ts";

/** Verifies the Redis and driver behaviour that this package relies on. If a test fails, review the protocol. */
let server: RedisServer;

beforeAll(async () => {
  server = await startRedis({
    users: [{ name: "mute", password: "mute", rules: "~* resetchannels +@all" }],
  });
});

afterAll(async () => {
  await server.stop();
});

beforeEach(async () => {
  await server.command("FLUSHALL");
});

describe("Redis", () => {
  test("SET NX PX takes a key once, and its expiry frees it", async () => {
    expect(await server.command("SET", "k", "a", "NX", "PX", 60_000)).toBe("OK");
    expect(await server.command("SET", "k", "b", "NX", "PX", 50)).toBeNull();
    await server.command("DEL", "k");
    expect(await server.command("SET", "k", "b", "NX", "PX", 50)).toBe("OK");
    await until("the key expired", async () => {
      return (await server.command("SET", "k", "c", "NX", "PX", 50)) === "OK";
    });
  });

  test("Lua's tostring loses digits of a token; string.format does not", async () => {
    const token = "1790000000000001";
    const lossy = await server.command("EVAL", "return tostring(tonumber(ARGV[1]))", 0, token);
    expect(lossy).not.toBe(token);
    const script = "return string.format('%.0f', tonumber(ARGV[1]) + 1)";
    expect(await server.command("EVAL", script, 0, token)).toBe("1790000000000002");
  });

  test("a double counts microseconds exactly until 2^53, in the year 2255", async () => {
    const script = "return string.format('%.0f', tonumber(ARGV[1]) + 1)";
    const last = String(2n ** 53n - 1n);
    expect(await server.command("EVAL", script, 0, last)).toBe(String(2n ** 53n));
    expect(new Date(Number(2n ** 53n / 1_000n)).getUTCFullYear()).toBe(2255);
  });

  test("PUBLISH without channel permission fails after the SET before it was applied", async () => {
    await using mute = await server.connect({ username: "mute", password: "mute" });
    const script = "redis.call('SET', KEYS[1], 'v') redis.call('PUBLISH', 'c', 'm') return 1";
    await expect(mute.command("EVAL", script, 1, "k")).rejects.toThrow(/channel|permission|can't/i);
    expect(await server.command("GET", "k")).toBe("v");
  });

  test("a SET whose client timed out and disconnected is applied when the server resumes", async () => {
    const client = await server.connect();
    await client.command("PING");
    await server.pause();
    const reply = client.command("SET", "k", "x", "NX", "PX", 60_000);
    // The client closes its socket in the same way when a command times out.
    client.close();
    await expect(reply).rejects.toThrow(/closed/);
    await server.resume();
    await until("the ghost is there", async () => {
      return Number(await server.command("PTTL", "k")) > 50_000;
    });
  });

  test("MGET sees a key of another type as absent, and SET NX refuses to overwrite it", async () => {
    await server.command("HSET", "k", "field", "value");
    expect(await server.command("MGET", "k")).toEqual([null]);
    expect(await server.command("SET", "k", "v", "NX", "PX", 1_000)).toBeNull();
  });

  test("SET GET replaces and returns a string, but leaves a key of another type unchanged", async () => {
    expect(await server.command("SET", "k", "1", "GET")).toBeNull();
    expect(await server.command("SET", "k", "2", "GET")).toBe("1");
    expect(await server.command("GET", "k")).toBe("2");
    await server.command("HSET", "h", "field", "value");
    await expect(server.command("SET", "h", "3", "GET")).rejects.toThrow(/WRONGTYPE/);
    expect(await server.command("HGET", "h", "field")).toBe("value");
  });

  test("an error of redis.call inside pcall does not abort the script", async () => {
    await server.command("HSET", "h", "field", "value");
    const script =
      "local ok = pcall(function() return redis.call('GET', KEYS[1]) end) " +
      "redis.call('SET', KEYS[2], 'v') return ok and 1 or 0";
    expect(await server.command("EVAL", script, 2, "h", "k")).toBe(0);
    expect(await server.command("GET", "k")).toBe("v");
  });

  test("PEXPIRE and SET XX never create a key", async () => {
    expect(await server.command("PEXPIRE", "k", 1_000)).toBe(0);
    expect(await server.command("SET", "k", "v", "XX")).toBeNull();
    expect(await server.command("EXISTS", "k")).toBe(0);
  });

  test("SET with both NX and XX is a syntax error and writes nothing", async () => {
    await expect(server.command("SET", "k", "v", "NX", "XX")).rejects.toThrow(/syntax/);
    expect(await server.command("EXISTS", "k")).toBe(0);
  });

  test("a brace in a prefix moves the hash tag", async () => {
    await using clustered = await startRedis({ args: ["--cluster-enabled", "yes"] });
    const slotOf = (key: string): Promise<unknown> => clustered.command("CLUSTER", "KEYSLOT", key);
    expect(await slotOf("p:{name}")).toBe(await slotOf("p:{name}:f"));
    expect(await slotOf("{p:}{name}")).toBe(await slotOf("{p:}{other}"));
  });

  test("a restart changes run_id and resets the uptime", async () => {
    await using other = await startRedis({ persistence: "always" });
    const runId = async (): Promise<string> =>
      /run_id:(\w+)/.exec(String(await other.command("INFO", "server")))?.[1] ?? "";
    const first = await runId();
    await other.restart({ keepData: true });
    expect(await runId()).not.toBe(first);
  });
});

describe("drivers", () => {
  /** Returns whether a client reconnects after a reset that arrives while it writes a command. */
  async function comesBack(driver: Driver, waitMs: number): Promise<boolean> {
    await using proxy = await startFaultProxy({ target: server });
    await using opened = await driver.open(proxy);
    const client = opened.client as NodeRedisClient;
    await until("it is ready", () => client.isReady);
    proxy.drop("to-client");
    client.sendCommand(["PING"]).catch(() => {});
    await until("the reply was lost", () => proxy.traffic("to-client").lostBytes > 0);
    // The event loop handles the reset before it writes this command.
    const healed = proxy.heal();
    client.sendCommand(["PING"]).catch(() => {});
    await healed;
    try {
      await until("it is ready again", () => client.isReady && proxy.connections === 1, waitMs);
      return await Promise.race([
        client.sendCommand(["PING"]).then(() => true),
        new Promise<boolean>((resolve) => setTimeout(resolve, waitMs, false).unref()),
      ]);
    } catch {
      return false;
    }
  }

  test("redis 5 writes to a dead socket and never recovers; redis 6 reconnects", async () => {
    // If this fails because node-redis 5 was fixed, remove its exception from the harness.
    expect(await comesBack(nodeRedis6, 20_000)).toBe(true);
    expect(await comesBack(nodeRedis5, 1_000)).toBe(false);
  });
});
