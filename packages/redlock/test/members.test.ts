import type { LockProvider, Vote } from "@holdfast/core";
import { Stopwatch, startFaultProxy, until } from "@holdfast/test-servers";
import { afterAll, afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { faultOf, request, take } from "./requests.ts";
import { driverTimersGone, PATIENT, Servers } from "./servers.ts";

let servers: Servers;

beforeEach(async () => {
  servers = await Servers.start(3);
});

afterEach(() => servers.close());
afterAll(driverTimersGone);

/** The expected descriptions of an unresponsive member. */
const SILENT = /no response|no reply|not connected|connection|ECONN|closed/i;

describe("G-07 an unavailable minority", () => {
  test.each([
    ["killed", () => servers.at(0).kill()],
    ["hung", () => servers.at(0).pause()],
  ])("that is %s before the first acquire does not prevent locking", async (_how, harm) => {
    await harm();
    const locks = servers.locks();
    await expect(locks.using("a", async ({ fencingToken }) => fencingToken)).resolves.toBeTypeOf(
      "bigint",
    );
    expect(await servers.at(1).command("EXISTS", "holdfast:{a}")).toBe(0);
  });

  test.each([
    ["killed", () => servers.at(0).kill()],
    ["hung", () => servers.at(0).pause()],
  ])("that is %s while a lock is held ends no lease", async (_how, harm) => {
    const locks = servers.locks({ provider: servers.provider(PATIENT), ttlMs: 2_100 });
    const lease = await locks.acquire("a");
    await harm();
    const heldMs = performance.now();
    await until("the lease outlived its first ttl", () => {
      lease.assertValid();
      return performance.now() - heldMs > 2_600;
    });
    expect(await lease.release()).toBe("released");
  });

  test("keeps no locks from the requests that it received while hung", async () => {
    const locks = servers.locks();
    await locks.using("warm-up", async () => {});
    await servers.at(0).pause();
    for (const name of ["a", "b", "c"]) await locks.using(name, async () => {});
    await servers.at(0).resume();
    for (const name of ["a", "b", "c"]) await servers.nothingStored(name);
  });
});

describe("an unavailable majority", () => {
  test("causes an error that lists every member and why it did not vote", async () => {
    const [first = "", second = "", third = ""] = servers.names;
    const locks = servers.locks();
    await locks.using("warm-up", async () => {});
    await servers.at(1).kill();
    await servers.at(2).pause();
    const error = await faultOf(locks.tryAcquire("a"));
    expect(error.code).toBe("NO_QUORUM");
    const votes = new Map((error.votes ?? []).map((vote): [string, Vote] => [vote.member, vote]));
    expect([...votes.keys()]).toEqual([first, second, third]);
    expect(votes.get(first)).toMatchObject({ answer: "granted" });
    expect(votes.get(second)).toMatchObject({
      answer: "unknown",
      why: expect.stringMatching(SILENT),
    });
    expect(votes.get(third)).toMatchObject({
      answer: "unknown",
      why: expect.stringMatching(SILENT),
    });
    expect(error.message).toContain(second);
    await servers.at(2).resume();
    expect(await servers.at(2).command("PING")).toBe("PONG");
    await until("nothing stays on those that are there", async () => {
      const left = [servers.at(0), servers.at(2)].map((each) =>
        each.command("EXISTS", "holdfast:{a}"),
      );
      return (await Promise.all(left)).every((count) => count === 0);
    });
  });

  test("is used as soon as it recovers", async () => {
    // Restarting a container can take longer than the default, which is one TTL.
    const locks = servers.locks({ unavailableMs: 50_000 });
    await locks.using("warm-up", async () => {});
    for (const index of [1, 2]) await servers.at(index).kill();
    const waiting = locks.acquire("a", { waitMs: 50_000 });
    await faultOf(locks.tryAcquire("b"));
    for (const index of [1, 2]) await servers.at(index).restart({ keepData: false });
    using stopwatch = new Stopwatch();
    const lease = await waiting;
    // The documented recovery time. A client normally reconnects within a second.
    expect(stopwatch.runningMs).toBeLessThan(15_000);
    await lease.release();
  });
});

describe("G-06 a partitioned member", () => {
  test.each([
    ["in both directions", (proxy: Proxy) => proxy.blackHole()],
    ["on the way to it", (proxy: Proxy) => proxy.drop("to-server")],
    ["on the way back", (proxy: Proxy) => proxy.drop("to-client")],
  ])("%s: locking continues, and nothing remains on the member afterwards", async (_how, cut) => {
    await using proxy = await startFaultProxy({ target: servers.at(2) });
    const cutUrl = `redis://127.0.0.1:${proxy.port}`;
    const urls = [...servers.urls.slice(0, 2), cutUrl];
    const locks = servers.locks({ provider: servers.provider({ memberTimeoutMs: 2_000 }, urls) });
    await locks.using("warm-up", async () => {});
    cut(proxy);
    const lease = await locks.acquire("a");
    expect(await lease.release()).toBe("released");
    const held = await locks.acquire("b", { ttlMs: 2_000 });
    await proxy.heal();
    await until("it is asked again", async () => {
      const stored = await servers.stored("b");
      return stored.every((value) => value !== null);
    });
    await held.release();
    for (const name of ["a", "b"]) await servers.nothingStored(name);
  });

  test("when two of three lose their replies, their grants are released", async () => {
    const proxies = await Promise.all(servers.all.map((target) => startFaultProxy({ target })));
    servers.defer(() => Promise.all(proxies.map((proxy) => proxy.close())));
    const urls = proxies.map(({ port }) => `redis://127.0.0.1:${port}`);
    const locks = servers.locks({ provider: servers.provider({ commandTimeoutMs: 300 }, urls) });
    // A vote is released after the timeout, but its fence counter remains.
    const haveAllGranted = async (name: string): Promise<boolean> => {
      const replies = servers.all.map((each) => each.command("EXISTS", `holdfast:{${name}}:f`));
      return (await Promise.all(replies)).every((count) => count === 1);
    };
    await until("all three are connected", async () => {
      await locks.using("warm-up", async () => {});
      return await haveAllGranted("warm-up");
    });
    for (const proxy of proxies.slice(1)) proxy.drop("to-client");
    const asking = faultOf(locks.tryAcquire("a"));
    await until("all three granted", () => haveAllGranted("a"));
    expect(await asking).toMatchObject({ code: "NO_QUORUM" });
    await Promise.all(proxies.map((proxy) => proxy.heal()));
    await servers.nothingStored("a");
    await locks.using("a", async () => {});
  });
});

type Proxy = Awaited<ReturnType<typeof startFaultProxy>>;

describe("G-06 votes of a minority", () => {
  test("are released between attempts while another client holds a majority", async () => {
    const held = [servers.at(1), servers.at(2)];
    for (const server of held) await server.command("SET", "holdfast:{a}", "foreign", "PX", 60_000);
    const provider = servers.provider(PATIENT);
    const attempts = vi.spyOn(provider as Required<LockProvider>, "enqueue").mock;
    // With this TTL, the vote cannot expire during the test.
    const waiting = servers.locks({ provider }).acquire("a", { ttlMs: 60_000, waitMs: 20_000 });
    await until("a refused attempt had the free member's vote", () =>
      attempts.settledResults.some(({ value }) => value?.votes?.[0]?.answer === "granted"),
    );
    await until("the vote was released", async () => (await servers.stored("a"))[0] === null);
    for (const server of held) await server.command("DEL", "holdfast:{a}");
    await (await waiting).release();
    await servers.nothingStored("a");
  });

  test("are not a lock, and the provider reports each member's vote", async () => {
    const [first, second, third] = servers.names;
    for (const server of [servers.at(1), servers.at(2)]) {
      await server.command("SET", "holdfast:{a}", "foreign", "PX", 60_000);
    }
    const answer = await servers.provider(PATIENT).tryAcquire(request("a"));
    expect(answer).toMatchObject({
      granted: false,
      why: "held",
      votes: [
        // This member may respond after the other two have decided the result.
        { member: first, answer: expect.stringMatching(/^(granted|unknown)$/) },
        { member: second, answer: "held" },
        { member: third, answer: "held" },
      ],
    });
    await until("the vote was given back", async () => (await servers.stored("a"))[0] === null);
  });

  test("on a hung server are released when it resumes", async () => {
    const provider = servers.provider(PATIENT);
    const first = request("warm-up");
    await take(provider, first);
    await provider.release({ ...first, inDoubt: false });
    await servers.at(0).pause();
    for (const server of [servers.at(1), servers.at(2)]) {
      await server.command("SET", "holdfast:{a}", "foreign", "PX", 60_000);
    }
    expect(await provider.tryAcquire(request("a", 5_000))).toMatchObject({ why: "held" });
    await servers.at(0).resume();
    // The fence counter shows that the late request was granted there.
    await until("it was asked", async () => {
      return (await servers.at(0).command("EXISTS", "holdfast:{a}:f")) === 1;
    });
    await until("it was given back", async () => (await servers.stored("a"))[0] === null);
  });
});
