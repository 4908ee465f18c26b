import { execFile, execFileSync } from "node:child_process";
import { channel } from "node:diagnostics_channel";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { setImmediate } from "node:timers/promises";
import { promisify } from "node:util";
import { type BridgeProvider, manualClock, type RenewedEvent, systemClock } from "@holdfast/core";
import type { LeaseTableProvider } from "@holdfast/core/lease-table";
import { startRedis, until } from "@holdfast/test-servers";
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { spyOnWarnings } from "../../../test/support/spy-on-warnings.ts";
import {
  type ConfigInput,
  type ConnectOptions,
  connectLocks,
  connectProvider,
} from "../src/index.ts";
import { type Backends, startBackends } from "./backends.ts";
import { block, blockUntilLost } from "./blocking.ts";

/** The worker renews at half of the TTL, which leaves more than a second for a stall. */
const TTL_MS = 2_400;
const THREAD = { ttlMs: TTL_MS, blockedMsMax: 60_000 };
const CRASHING = { ...THREAD, workerFile: new URL("crashing-thread.mjs", import.meta.url) };
const cwd = new URL("..", import.meta.url);

const folder = mkdtempSync(path.join(tmpdir(), "holdfast-thread-"));
const fileUrl = `file://${folder}/locks`;
let backends: Backends;

beforeAll(async () => {
  backends = await startBackends(["postgres"]);
});

afterAll(async () => {
  rmSync(folder, { recursive: true, force: true });
  await backends.stop();
});

async function open(input: ConfigInput, options?: ConnectOptions) {
  const locks = await connectLocks(input, options);
  onTestFinished(async () => void (await locks.close()));
  return locks;
}

/** Crashes the workers of `CRASHING`, and returns the spy that receives the warning. */
function crash() {
  const warn = spyOnWarnings();
  const requests = new BroadcastChannel("holdfast-test-crash");
  requests.postMessage("crash");
  onTestFinished(() => requests.close());
  return warn;
}

test("after an empty restart of Redis, the worker starts the guard and the holder learns of its loss", async () => {
  await using server = await startRedis();
  // No renewal is due, and the guard does not end, during this test.
  const locks = await open(`${server.url}?ttlMs=600000&blockedMsMax=60000&restartGuardMs=60000`);
  const lease = await locks.acquire("a");
  await server.restart({ keepData: false });
  await until("the holder is told", () => lease.signal.aborted);
  await expect(locks.tryAcquire("a")).rejects.toThrow(/grants none for another \d+ s/);
});

describe("a blocked event loop", () => {
  test("keeps the leases that are renewed, and no others", async () => {
    const locks = await open(`memory:?ttlMs=${TTL_MS}&blockedMsMax=60000`);
    const events: RenewedEvent[] = [];
    const listener = (event: unknown) => void events.push(event as RenewedEvent);
    channel("holdfast:renewed").subscribe(listener);
    onTestFinished(() => void channel("holdfast:renewed").unsubscribe(listener));
    const unread = await locks.acquire("unread");
    const unrenewed = await locks.acquire("unrenewed", { renew: false });
    const capped = await locks.acquire("capped", { maxHoldMs: 100 });
    const first = await locks.acquire("handed-off");
    const waiting = locks.acquire("handed-off");
    await first.release();
    const second = await waiting;

    blockUntilLost(second, 1.5 * TTL_MS);

    expect(second.validForMs).toBeGreaterThan(0);
    expect(unrenewed.signal.reason).toMatchObject({ why: "expired" });
    expect(capped.signal.reason).toMatchObject({ why: "max-hold" });
    expect(await unread.release()).toBe("released");
    const names = events.filter(({ byThread }) => byThread).map(({ name }) => name);
    expect(new Set(names)).toEqual(new Set(["unread", "handed-off"]));
    expect(await second.extend(10_000)).toBeGreaterThan(TTL_MS);
  });

  test("restarts blockedMsMax when the loop runs between two blocks without firing a timer", async () => {
    const locks = await open(fileUrl, { ttlMs: TTL_MS, blockedMsMax: 4_600 });
    const lease = await locks.acquire("two-steps");
    // Continues in a later I/O callback, as a job does after a query.
    await locks.ping();
    block(3_600);
    await setImmediate();
    block(3_600);
    expect(lease.signal.reason).toBeUndefined();
  });

  test("G-17 using rejects if its lock is broken during a block, before any renewal", async () => {
    const locks = await open(fileUrl, { blockedMsMax: 60_000 });
    const program = `
      import { connectLocks } from "@holdfast/config";
      await (await connectLocks("${fileUrl}")).breakLock("taken", { any: true });`;
    const work = () =>
      execFileSync(process.execPath, ["--input-type=module", "-e", program], { cwd });
    await expect(locks.using("taken", work)).rejects.toMatchObject({ code: "LEASE_LOST" });
  });

  test("G-02 reports a broken lock before its deadline", async () => {
    const locks = await open(fileUrl, { ...THREAD, ttlMs: 3_000 });
    const lease = await locks.acquire("broken");
    const operator = await open(fileUrl);
    await operator.breakLock("broken", { any: true });
    blockUntilLost(lease, 10_000);
    expect(lease.signal.reason).toMatchObject({ why: "not held any more" });
  });

  test("G-08 loses the lease after blockedMsMax, and says so", async () => {
    const locks = await open("memory:", { ttlMs: 600, blockedMsMax: 500 });
    const lease = await locks.acquire("a");
    expect(blockUntilLost(lease, 10_000)).toBeLessThan(5_000);
    expect(lease.signal.reason.message).toMatch(/at least \d+ ms; .* up to blockedMsMax$/);
  });

  test("G-08 takes a hung writer out of the queue, so that readers continue", async () => {
    const url = backends.urlOf("postgres");
    const reader = await (await open(url, THREAD)).acquire("read", { shared: true, ttlMs: 30_000 });
    const locks = await open(url, { ttlMs: 2_000, blockedMsMax: 100 });
    const writing = locks.acquire("read", { waitMs: 60_000 });
    await expect
      .poll(() => locks.inspect("read"), { timeout: 20_000 })
      .toMatchObject({ waiters: 1 });
    const program = `
      import { connectLocks } from "@holdfast/config";
      const locks = await connectLocks(${JSON.stringify(url)});
      await locks.using("read", () => {}, { shared: true, waitMs: 15_000 });
      await locks.close();`;

    execFileSync(process.execPath, ["--input-type=module", "-e", program], { cwd });

    await reader.release();
    expect(await (await writing).release()).toBe("released");
  });

  test("without the option, the error gives the length of the block and names the option", async () => {
    const locks = await open("memory:", { ttlMs: 150 });
    const error = await locks.using("a", () => block(400)).catch((thrown) => thrown);
    for (const { message } of [error, error.cause]) {
      const [, ms] = /blocked, .* at least (\d+) ms; .* blockedMsMax/.exec(message) ?? [];
      expect(Number(ms)).toBeGreaterThanOrEqual(349);
    }
    const unrenewed = locks.using("a", () => block(200), { renew: false });
    await expect(unrenewed).rejects.not.toThrow(/blocked/);
  });
});

describe("a worker that crashes", () => {
  test("is replaced, and the replacement keeps locks that end by TTL", async () => {
    const locks = await open(fileUrl, { ...CRASHING, ttlMs: 10_000 });
    const lease = await locks.acquire("kept");
    const warn = crash();
    // On a loaded machine, the replacement takes seconds to start.
    blockUntilLost(lease, 11_000);
    lease.assertValid();
    expect(warn).toHaveBeenCalledExactlyOnceWith(
      "file: the worker thread stopped: uncaught RangeError",
      expect.objectContaining({ code: "HOLDFAST_THREAD_STOPPED" }),
    );
    // A renewal by the previous worker could still shorten the lock.
    await expect(lease.extend(60_000)).rejects.toMatchObject({ code: "BACKEND_UNAVAILABLE" });
    expect(await lease.release()).toBe("released");
  });

  test("G-02 loses session locks at once, and waiters continue on the replacement", async () => {
    const url = backends.urlOf("postgres");
    const locks = await open(url, { ...CRASHING, ttlMs: 30_000 });
    const competitor = await (await open(url)).acquire("awaited");
    const lease = await locks.acquire("session");
    const waiting = locks.acquire("awaited");
    await expect
      .poll(() => locks.inspect("awaited"), { timeout: 20_000 })
      .toMatchObject({ waiters: 1 });
    crash();
    blockUntilLost(lease, 20_000);
    expect(lease.signal.reason).toMatchObject({ why: "the worker thread stopped" });
    await competitor.release();
    expect(await (await waiting).release()).toBe("released");
  });
});

describe("fake timers", () => {
  function useFakeTimers(): void {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
  }

  test.each([3_600_000, 300])(
    "G-02 a clock that was %i ms ahead does not extend later leases",
    async (aheadMs) => {
      const locks = await open(fileUrl, THREAD);
      const realNow = performance.now.bind(performance);
      const now = vi.spyOn(performance, "now").mockImplementation(() => realNow() + aheadMs);
      await locks.ping().finally(() => now.mockRestore());
      // The clock passes the last time that the worker saw, unless it was an hour ahead.
      block(400);
      await using lease = await locks.acquire("after-fake-timers");
      expect(lease.validForMs).toBeGreaterThan(0);
      expect(lease.validForMs).toBeLessThan(TTL_MS);
    },
  );

  test.each(["before", "after"])(
    "memory: follows timers that are faked %s it connects",
    async (when) => {
      if (when === "before") useFakeTimers();
      const locks = await open("memory:", { blockedMsMax: 60_000 });
      if (when === "after") useFakeTimers();
      const runJob = async () =>
        (await locks.once("job", () => undefined, { everyMs: 60_000 })).ran;
      const renewed = await locks.acquire("renewed");
      const unrenewed = await locks.acquire("unrenewed", { renew: false });
      expect([await runJob(), await runJob()]).toEqual([true, false]);

      await vi.advanceTimersByTimeAsync(120_000);

      expect([renewed.signal.aborted, unrenewed.signal.aborted]).toEqual([false, true]);
      expect(await locks.inspect("renewed")).toMatchObject({ held: true });
      expect(await runJob()).toBe(true);
      expect(await renewed.release()).toBe("released");
      vi.useRealTimers();
      await locks.using("blocking", () => block(1.5 * TTL_MS), { ttlMs: TTL_MS });
    },
  );
});

describe("configuration", () => {
  test("a preload in NODE_OPTIONS runs only in the main thread", async () => {
    const preload = path.join(folder, "main only.cjs");
    writeFileSync(preload, `require("node:assert")(require("node:worker_threads").isMainThread);`);
    const NODE_OPTIONS = `--use-openssl-ca --require ${JSON.stringify(preload)}`;
    const program = `
      import { connectLocks } from "@holdfast/config";
      const locks = await connectLocks("memory:?blockedMsMax=1000");
      await locks.using("a", () => console.log(process.env.NODE_OPTIONS));`;
    const args = ["--input-type=module", "-e", program];
    const env = { ...process.env, NODE_OPTIONS };
    const { stdout } = await promisify(execFile)(process.execPath, args, { cwd, env });
    expect(stdout.trim()).toBe(NODE_OPTIONS);
  });

  test.each([
    ["is missing", undefined, /Cannot find module/],
    ["is another program", "", /exited with code 0/],
  ])("a worker file that %s gives CONFIG_INVALID with the remedy", async (name, text, reason) => {
    const workerFile = path.join(folder, `${name}.mjs`);
    if (text !== undefined) writeFileSync(workerFile, text);
    const error = await connectLocks("memory:", { ...THREAD, workerFile }).catch((it) => it);
    expect(error.code).toBe("CONFIG_INVALID");
    expect(error.message).toMatch(reason);
    expect(error.message).toMatch(/second entry point .* workerFile/);
  });

  test("the permission model gives CONFIG_INVALID with the flag that is missing", async () => {
    const program = `
      import { connectLocks } from "@holdfast/config";
      await connectLocks("memory:?blockedMsMax=1000").catch((it) => console.log(it.code, it.message));`;
    const args = ["--permission", "--allow-fs-read=*", "--input-type=module", "-e", program];
    const { stdout } = await promisify(execFile)(process.execPath, args, { cwd });
    expect(stdout).toMatch(/^CONFIG_INVALID .* --allow-worker$/m);
  });

  test("only the backends that set the option use a worker", async () => {
    const config = {
      backends: { plain: "memory:", threaded: { url: "memory:", blockedMsMax: 1_000 } },
    };
    const locks = await open(config, { backend: "plain", workerFile: path.join(folder, "none") });
    await locks.ping();
    await expect(locks.backend("threaded").acquire("a")).rejects.toMatchObject({
      code: "CONFIG_INVALID",
    });
  });

  test.each([
    [{ blockedMsMax: 0 }, "overrides.blockedMsMax"],
    [{ blockedMsMax: Number.POSITIVE_INFINITY }, "overrides.blockedMsMax"],
    [{ workerFile: new URL("data:text/javascript,") }, "overrides.workerFile"],
    [{ ...THREAD, workerFile: "file://./thread.js" }, "its file was not found"],
    [{ ...THREAD, clock: { ...systemClock } }, "custom clock"],
  ])("rejects %o", async (options, text) => {
    await expect(connectLocks(fileUrl, options)).rejects.toMatchObject({
      code: "CONFIG_INVALID",
      message: expect.stringContaining(text),
    });
  });

  test("memory: accepts the option together with a manual clock", async () => {
    const clock = manualClock();
    const locks = await open("memory:", { ...THREAD, clock });
    const lease = await locks.acquire("a", { renew: false });
    await clock.advance(TTL_MS);
    expect(lease.signal.aborted).toBe(true);
  });
});

test("the provider keeps the methods that switch-tokens and schema call", async () => {
  const bridge = { url: "bridge:", id: "move", from: `${fileUrl}-old`, to: `${fileUrl}-new` };
  await using bridged = (await connectProvider(bridge, THREAD)).provider as BridgeProvider;
  expect(await bridged.switchTokens({ fenceBase: 0n })).toBeTypeOf("bigint");
  const url = backends.urlOf("postgres").replace(/^\w+/, "postgres+table");
  await using table = (await connectProvider(url, THREAD)).provider as LeaseTableProvider;
  expect(table.schema?.()).toMatch(/CREATE TABLE/);
});

test("lists more locks than fit on one page", async () => {
  const locks = await open("memory:", { blockedMsMax: 60_000 });
  const names = Array.from({ length: 250 }, (_, index) => `n${index}`);
  await Promise.all(names.map((name) => locks.acquire(name)));
  const listed: string[] = [];
  for await (const { name } of locks.list()) listed.push(name);
  expect(listed.sort()).toEqual(names.sort());
});

test("the thread lets a process exit, which frees its file locks unless they were detached", async () => {
  const program = `
    import { connectLocks } from "@holdfast/config";
    const locks = await connectLocks("${fileUrl}?blockedMsMax=60000&ttlMs=60000");
    await locks.acquire("freed");
    console.log(JSON.stringify((await locks.acquire("detached")).detach()));`;
  const args = ["--input-type=module", "-e", program];
  const { stdout } = await promisify(execFile)(process.execPath, args, { cwd });
  const locks = await open(fileUrl);
  expect(await locks.tryAcquire("freed")).toBeDefined();
  expect(await locks.tryAcquire("detached")).toBeUndefined();
  expect(await (await locks.adopt(JSON.parse(stdout))).release()).toBe("released");
});
