import type { ManagedLease } from "@holdfast/core";
import { findServer, serverKinds, startFaultProxy, until } from "@holdfast/test-servers";
import { afterAll, afterEach, beforeEach, describe, expect, test } from "vitest";
import { silenceWarning, spyOnWarnings } from "../../../test/support/spy-on-warnings.ts";
import { faultOf } from "./requests.ts";
import { driverTimersGone, PATIENT, Servers } from "./servers.ts";

const found = await findServer(serverKinds.redis);
/** The maximum TTL of these quorums. It must outlast a restart, which can take seconds for a container. */
const TTL_MS = found.available && found.source === "docker" ? 10_000 : 4_000;
/** The shortest restart guard that covers the TTL and its drift. */
const GUARD_MS = TTL_MS + TTL_MS / 100 + 2;
/** A restart can take longer than the default of one TTL. */
const patient = { ttlMs: TTL_MS, unavailableMs: 20_000 };
const guarded = { ttlMsMax: TTL_MS, restartGuardMs: GUARD_MS, memberTimeoutMs: 2_000 };

let servers: Servers;

beforeEach(async () => {
  silenceWarning("HOLDFAST_RESTART_GUARD");
  servers = await Servers.start(3);
});

afterEach(() => servers.close());
afterAll(driverTimersGone);

/** Creates two clients. The first cannot reach server 2 and holds the lock on 0 and 1. The second reaches all three. */
async function heldByTwoOfThree(restartGuardMs: number): Promise<Story> {
  const proxy = await startFaultProxy({ target: servers.at(2) });
  servers.defer(() => proxy.close());
  const options = { ...guarded, restartGuardMs };
  const urls = [...servers.urls.slice(0, 2), `redis://127.0.0.1:${proxy.port}`];
  const [holders, others] = [
    servers.locks({ provider: servers.provider(options, urls), ...patient }),
    servers.locks({ provider: servers.provider(options), ...patient }),
  ];
  for (const locks of [holders, others]) {
    await (await locks.acquire("warm-up", { waitMs: 20_000 })).release();
  }
  await servers.nothingStored("warm-up");
  proxy.drop("to-server");
  const lease = await holders.acquire("a", { renew: false });
  const stored = await servers.stored("a");
  expect(stored.map((value) => value !== null)).toEqual([true, true, false]);
  return { lease, others };
}

/** These servers have no persistence, so they restart empty. Keeping the container makes the restart faster. */
async function restartEmpty(index: number): Promise<void> {
  await servers.at(index).restart({ keepData: true });
  expect((await servers.stored("a"))[index]).toBeNull();
}

interface Story {
  readonly lease: ManagedLease;
  readonly others: ReturnType<Servers["locks"]>;
}

describe("G-01 a member that restarted empty", () => {
  test("abstains until the restart guard has passed, which preserves exclusion", async () => {
    const { lease, others } = await heldByTwoOfThree(GUARD_MS);
    await restartEmpty(0);
    lease.assertValid();
    const next = await others.acquire("a", { waitMs: 20_000 });
    expect(lease.validForMs).toBe(0);
    expect(next.fencingToken ?? 0n).toBeGreaterThan(lease.fencingToken ?? 0n);
    await next.release();
  });

  test("would violate mutual exclusion without the restart guard", async () => {
    const { lease, others } = await heldByTwoOfThree(0);
    await restartEmpty(0);
    const next = await others.acquire("a", { waitMs: 20_000 });
    lease.assertValid();
    expect(lease.validForMs).toBeGreaterThan(0);
    await next.release();
  });
});

describe("servers that were just started", () => {
  test("abstain, and the error lists each abstention", async () => {
    const locks = servers.locks({ provider: servers.provider(guarded), ...patient });
    const error = await faultOf(locks.tryAcquire("a"));
    expect(error.code).toBe("NO_QUORUM");
    expect(error.votes?.map(({ member }) => member)).toEqual(servers.names);
    const answers = error.votes?.map(({ answer }) => answer) ?? [];
    // Two responses rule out a majority, so the third may still be pending.
    expect(answers.filter((answer) => answer === "abstaining").length).toBeGreaterThanOrEqual(2);
    expect(answers).not.toContain("granted");
    expect(error.message).toMatch(/has no vote until .*set restartGuardMs: 0/);
  });

  test("vote after the steps that the error advises for development", async () => {
    const first = servers.locks({ provider: servers.provider(guarded), ...patient });
    const { message } = await faultOf(first.tryAcquire("a"));
    await first.close();
    const key = /delete the key (\S+) on each/.exec(message)?.[1] ?? "";
    const open = () =>
      servers.locks({ provider: servers.provider({ ...guarded, restartGuardMs: 0 }), ...patient });
    const tooEarly = open();
    const mismatch = await faultOf(tooEarly.tryAcquire("a"));
    await tooEarly.close();
    expect(mismatch.message).toContain(`delete the key ${key} on each server`);
    for (const server of servers.all) await server.command("DEL", key);
    expect(await open().using("a", () => "granted")).toBe("granted");
  });

  test("vote once the guard has passed, which a call outlasts with one warning", async () => {
    const warn = spyOnWarnings();
    const locks = servers.locks({ provider: servers.provider(guarded), ttlMs: TTL_MS / 4 });
    const lease = await locks.acquire("a");
    expect(warn.mock.calls.map(([message]) => message)).toEqual([
      expect.stringMatching(/^lock "a" waits \d+ s for a restart guard: .*restartGuardMs: 0/),
    ]);
    // A server that started later than the majority may still abstain.
    const stored = await servers.stored("a");
    const voters = servers.all.filter((_server, index) => stored[index] !== null);
    expect(voters.length).toBeGreaterThanOrEqual(2);
    for (const server of voters) {
      const info = String(await server.command("INFO", "server"));
      expect(Number(/uptime_in_seconds:(\d+)/.exec(info)?.[1])).toBeGreaterThanOrEqual(
        TTL_MS / 1_000,
      );
    }
    await lease.release();
  });

  test("vote at once for a client that was idle during their restart and its guard", async () => {
    const locks = servers.locks({ provider: servers.provider(guarded), ...patient });
    await locks.using("before", () => {}, { waitMs: 20_000 });
    await Promise.all(servers.all.map((server) => server.restart({ keepData: true })));
    for (const server of servers.all) {
      const isPastGuard = async (): Promise<boolean> => {
        const info = String(await server.command("INFO", "server"));
        return (Number(/uptime_in_seconds:(\d+)/.exec(info)?.[1]) - 1) * 1_000 > GUARD_MS;
      };
      await until("the guard has passed", isPastGuard, 20_000);
    }
    expect(await locks.using("after", () => "granted", { waitMs: 0 })).toBe("granted");
  }, 60_000);

  test("vote immediately if the guard is disabled", async () => {
    // With this maximum TTL, a guard would outlast the test.
    const provider = servers.provider({ ...PATIENT, ttlMsMax: 600_000, restartGuardMs: 0 });
    const locks = servers.locks({ provider, ...patient });
    expect(await locks.using("a", () => "granted", { waitMs: 0 })).toBe("granted");
  });
});

test("G-01 a server whose restarts cannot be detected does not vote, and the error names the permission", async () => {
  for (const server of servers.all) await server.command("ACL", "SETUSER", "default", "-info");
  const locks = servers.locks({ provider: servers.provider(guarded), ...patient });
  expect((await faultOf(locks.tryAcquire("a"))).message).toContain("permission for INFO");
  expect(await servers.stored("a")).toEqual([null, null, null]);
});
