import { asyncMutex } from "@holdfast/backends/memory/async-mutex";
import { expect, test } from "vitest";
import { contendLocally } from "./local.ts";

test("acquisitions during the slice are counted separately from those that drain the queue", async () => {
  const client = await asyncMutex.open({ urls: [] });
  const reply = await contendLocally(client, { name: "bench", contenders: 4, seconds: 0.2 });
  const turns = reply.turns.reduce((sum, count) => sum + count, 0);
  expect(turns).toBeGreaterThan(4);
  // The mutex is fair, so every acquisition has a new holder.
  expect(reply.switchCount).toBe(turns);
  expect(reply.lateCount).toBeLessThanOrEqual(4);
  expect(reply).toMatchObject({ abandonedCount: 0, failureCount: 0 });
});

test("a contender stops after repeated failures, and a hung contender is abandoned", async () => {
  let calls = 0;
  const client = {
    acquire: () => {
      calls += 1;
      return calls === 1 ? new Promise<void>(() => {}) : Promise.reject(new Error("refused"));
    },
    release: () => undefined,
    close: async () => {},
  };
  const reply = await contendLocally(client, { name: "bench", contenders: 2, seconds: 0.5 });
  expect(reply).toMatchObject({ turns: [0, 0], abandonedCount: 1, failureCount: 10 });
});
