import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { type FileHandle, open } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { spyOnWarnings } from "../../../test/support/spy-on-warnings.ts";
import { connectProvider } from "../src/index.ts";

const STALLING = {
  blockedMsMax: 60_000,
  workerFile: new URL("stalling-thread.mjs", import.meta.url),
};

/** Stalls the worker of `STALLING`. */
async function stall(fifo?: string): Promise<void> {
  const requests = new BroadcastChannel("holdfast-test-stall");
  requests.postMessage({ fifo });
  await once(requests, "message");
  requests.close();
}

/** Fires the timers that `call` sets without their delays, and resolves with its result or error. */
async function skipDelays(call: () => Promise<unknown>): Promise<unknown> {
  const settled = vi.fn();
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  try {
    call().then(settled, settled);
    await vi.waitUntil(() => vi.advanceTimersByTime(60_000) && settled.mock.calls[0], 20_000);
  } finally {
    vi.useRealTimers();
  }
  return settled.mock.calls[0]?.[0];
}

test("a stalled worker fails its calls and is replaced, unless three threads are still blocked", async () => {
  // `locks.ping` would repeat a failed request on the next worker, whose start the fake timers would time out.
  await using provider = (await connectProvider("memory:", STALLING)).provider;
  const ping = async () => await provider.ping?.();
  spyOnWarnings();
  const folder = mkdtempSync(path.join(tmpdir(), "holdfast-stalls-"));
  const writers: FileHandle[] = [];
  const unblock = () => Promise.all(writers.splice(0).map((writer) => writer.close()));
  onTestFinished(async () => {
    await unblock();
    rmSync(folder, { recursive: true, force: true });
  });
  const fifos = ["a", "b", "c"].map((name) => path.join(folder, name));
  execFileSync("mkfifo", fifos);

  for (const fifo of fifos) {
    await ping();
    await stall(fifo);
    // Opening the other end waits until the worker is in the system call.
    writers.push(await open(fifo, "w"));
    expect(await skipDelays(ping)).toMatchObject({
      code: "BACKEND_UNAVAILABLE",
      message: "memory: the worker thread stopped: it did not respond within 30000 ms",
    });
  }

  await expect(ping()).rejects.toThrow("3 earlier threads have not exited");
  await unblock();
  await vi.waitFor(ping, 20_000);
});

test("closing terminates a stalled worker without waiting for the heartbeat's timeout", async () => {
  const { provider } = await connectProvider("memory:", STALLING);
  await stall();
  const beganAtMs = performance.now();
  await provider[Symbol.asyncDispose]();
  expect(performance.now() - beganAtMs).toBeLessThan(25_000);
});
