import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";
import { createLocks, type FencedProvider, manualClock, memory } from "../../src/index.ts";
import { after, twoClients } from "../support/two-clients.ts";

test("a lease with renew: false starts with its full TTL after a local wait", async () => {
  const { clock, locks } = twoClients({ renew: false, ttlMs: 4_000 });
  const job = (lengthMs: number) =>
    locks.using("a", ({ validForMs }) => after(clock, lengthMs).then(() => validForMs));
  const jobs = Promise.all([job(1_300), job(3_000)]);
  await clock.advance(4_300);
  const [first, second] = await jobs;
  expect(second).toBe(first);
});

test("a waiter keeps the process alive until a lease of that process expires, and no longer", () => {
  const program = `
    const { createLocks, memory } = await import(process.argv[1]);
    const locks = createLocks({ provider: memory() });
    await locks.acquire("a", { ttlMs: 200, renew: false });
    await locks.acquire("a");
    console.log("acquired");`;
  const entry = new URL("../../dist/index.js", import.meta.url).href;
  const args = ["--input-type=module", "-e", program, entry];
  const output = execFileSync(process.execPath, args, { encoding: "utf8", timeout: 30_000 });
  expect(output).toBe("acquired\n");
});

test("a busy semaphore hands off permits without cancelling a queued request", async () => {
  const clock = manualClock();
  const backend = memory({ clock }) as Required<FencedProvider>;
  let [cancelledCount, handedOffCount] = [0, 0];
  const enqueue = backend.enqueue.bind(backend);
  backend.enqueue = (request) =>
    enqueue(request).catch((error) => {
      cancelledCount += 1;
      throw error;
    });
  const callers = [3, 3, 8].flatMap((callerCount) => {
    const locks = createLocks({ provider: backend, atMost: 4 });
    return Array.from({ length: callerCount }, async (_, index) => {
      for (let count = 0; count < 10; count += 1) {
        await locks.using("a", ({ fencingToken }) => {
          if (fencingToken % 64n > 0n) handedOffCount += 1;
          return after(clock, 5 + index);
        });
      }
    });
  });
  await clock.advance(2_000);
  await Promise.all(callers);
  expect(cancelledCount).toBe(0);
  expect(handedOffCount).toBeGreaterThan(0);
});
