import { memory } from "@holdfast/backends/memory/memory";
import { expect, test } from "vitest";
import { WARM_CYCLE_COUNT, warmUpCycles } from "./warm-up.ts";

test.each([
  ["ends at its count", 60, WARM_CYCLE_COUNT],
  ["without any time still connects with one cycle", 0, 1],
])("a warm-up %s", async (_title, seconds, count) => {
  const client = await memory.open({ urls: [] });
  expect(await warmUpCycles(client, { seconds })).toBe(count);
  await client.close();
});

test("every cycle of a warm-up calls `using` with a new name", async () => {
  const client = await memory.open({ urls: [] });
  const names = new Set<string>();
  const recording = { ...client, using: async (name: string) => void names.add(name) };
  const request = { seconds: 60, callers: 4, cycleCount: 100 };
  const count = (await warmUpCycles(recording, request)) + (await warmUpCycles(recording, request));
  expect(names.size).toBe(count);
  await client.close();
});
