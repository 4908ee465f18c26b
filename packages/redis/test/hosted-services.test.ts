import { inspect } from "node:util";
import { createLocks } from "@holdfast/core";
import {
  type RedisServer,
  type Rewrite,
  startRedis,
  startRewritingProxy,
  until,
} from "@holdfast/test-servers";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { redis } from "../src/index.ts";
import { faultOf } from "./requests.ts";

// These tests imitate hosted services from their documentation and from public reports.

let server: RedisServer;

beforeAll(async () => {
  server = await startRedis();
});
afterAll(() => server.stop());

function open(url: string, options: { replicas?: number } = {}) {
  return createLocks({ provider: redis({ url, ...options }) });
}

function isScript([name]: readonly string[]): boolean {
  return name === "EVAL" || name === "EVALSHA";
}

describe("a service's own errors", () => {
  test("a call and an election outlast a transient error", async () => {
    let refusedCount: number | undefined;
    await using proxy = await startRewritingProxy(server, (command) => {
      if (refusedCount === undefined || !isScript(command)) return command;
      refusedCount += 1;
      return new Error("ERR internal error");
    });
    await using direct = open(server.url);
    await using hosted = open(proxy.url);
    const leader = await direct.acquire("election");
    const stop = new AbortController();
    const following = hosted.lead("election", () => stop.abort(), { signal: stop.signal });
    await until("it is queued", async () => (await direct.inspect("election")).waiters === 1);
    refusedCount = 0;
    await until("a heartbeat was refused", () => Number(refusedCount) > 0);
    const call = hosted.using("free", () => "ran");
    await until("the call was refused", () => Number(refusedCount) > 3);
    refusedCount = undefined;
    await leader.release();
    expect(await call).toBe("ran");
    await following;
    expect(stop.signal.aborted).toBe(true);
  });

  test("G-06 a proxy's timeout after the script has run leaves no lock", async () => {
    let isArmed = true;
    await using proxy = await startRewritingProxy(server, (command) => {
      const [name, text, ...operands] = command;
      if (!isArmed || !operands.includes("holdfast:{late}")) return command;
      if (name === "EVALSHA") return new Error("NOSCRIPT No matching script");
      isArmed = false;
      const failing = `(function() ${text} end)() return {err = 'ERR Connection timed out'}`;
      return ["EVAL", failing, ...operands];
    });
    await using locks = open(proxy.url);
    const outcome = await locks
      .tryUsing("late", () => {}, { ttlMs: 60_000 })
      .catch((error) => error.outcome);
    expect(outcome).not.toBe("not-applied");
    await until("the lock is free", async () => !(await locks.inspect("late")).held);
  });

  test.each([
    ["ERR max requests limit exceeded. Limit: 10000", "max requests limit exceeded"],
    ["QUOTA the plan is used up by 0123456789abcdef0123456789abcdef:", "the plan is used up by"],
  ])("an error and doctor quote the reason in %j", async (reply, quote) => {
    await using proxy = await startRewritingProxy(server, (command) =>
      isScript(command) ? new Error(reply) : command,
    );
    await using locks = open(proxy.url);
    const ending = expect.stringMatching(new RegExp(`refused the command: ${quote}$`));
    const error = await faultOf(locks.acquire("a"));
    expect(error).toMatchObject({ code: "BACKEND_REJECTED", message: ending });
    expect(await locks.doctor()).toContainEqual(
      expect.objectContaining({ severity: "error", what: ending }),
    );
  });

  test.each([
    ["swordfish", "ERR bad login app swordfish"],
    ["sword.fish9", "ERR bad login app sword.fish9"],
    ["other", "ERR unsupported command AUTH app swordfish"],
  ])("the password %s is not quoted from %j", async (password, reply) => {
    await using proxy = await startRewritingProxy(server, () => new Error(reply));
    await using locks = open(proxy.url.replace("//", `//app:${password}@`));
    expect(inspect(await faultOf(locks.inspect("a")))).not.toContain("sword");
  });
});

describe("doctor", () => {
  test("reports a service whose scripts cannot read the clock", async () => {
    await using proxy = await startRewritingProxy(server, (command) => {
      if (command[0] === "EVALSHA") return new Error("NOSCRIPT No matching script");
      return command[0] === "EVAL"
        ? command.map((part) => part.replaceAll("TIME", "SAVE"))
        : command;
    });
    await using locks = open(proxy.url);
    const what = expect.stringMatching(/^a lock cannot be acquired: .* not allowed from script/);
    expect(await locks.doctor()).toContainEqual(
      expect.objectContaining({ severity: "error", what }),
    );
  });

  test("reports a service without WAIT if the replicas option is set", async () => {
    await using master = await startRedis({ args: ["--rename-command", "WAIT", ""] });
    await using _replica = await startRedis({ replicaOf: master });
    await using locks = open(master.url, { replicas: 1 });
    expect((await locks.doctor()).map(({ what }) => what).join()).toContain("not support WAIT");
  });
});

describe("a sharded database behind one address", () => {
  const sharded: Rewrite = (command) => {
    if (command[0] === "CLUSTER") return new Error("ERR command is not allowed");
    const keys = isScript(command) ? command.slice(3, 3 + Number(command[2])) : [];
    const tags = new Set(keys.map((key) => /.*\{(.*)\}/.exec(key)?.[1] ?? key));
    return tags.size > 1 ? new Error("CROSSSLOT Keys don't hash to the same slot") : command;
  };

  test("G-01 works with redis+cluster://, which the error and doctor of redis:// name", async () => {
    await using proxy = await startRewritingProxy(server, sharded);
    await using plain = open(proxy.url);
    const advice = "or a sharded database; use redis+cluster://";
    expect((await faultOf(plain.acquire("a"))).message).toContain(advice);
    expect((await plain.doctor()).map(({ what }) => what).join()).toContain(advice);

    await using first = open(`redis+cluster://${proxy.host}:${proxy.port}`);
    await using second = open(`redis+cluster://${proxy.host}:${proxy.port}`);
    expect(await first.doctor()).not.toContainEqual(expect.objectContaining({ severity: "error" }));
    const names = ["a", "b", "{c}"];
    const leases = await Promise.all(names.map((name) => first.acquire(name)));
    for (const name of names) expect(await second.tryAcquire(name)).toBeUndefined();
    const waiting = second.usingAll(names, () => "ran");
    await Promise.all(leases.map((lease) => lease.release()));
    expect(await waiting).toBe("ran");
  });

  test("G-01 is refused with two addresses, which could be different databases", async () => {
    await using one = await startRewritingProxy(server, sharded);
    await using other = await startRewritingProxy(server, sharded);
    await using locks = open(`redis+cluster://${one.host}:${one.port},${other.host}:${other.port}`);
    expect(await faultOf(locks.acquire("a"))).toMatchObject({ code: "BACKEND_REJECTED" });
  });
});
