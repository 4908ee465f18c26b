import { memory, noop } from "@holdfast/core";
import { afterAll, describe, test } from "vitest";
import { runConformance, shareProvider } from "../src/index.ts";

const runner = { describe, test, after: afterAll };

const plain = memory();
await runConformance({
  concurrency: 5,
  harness: { name: "memory", revision: 2, open: async () => shareProvider(plain) },
  runner,
});

await runConformance({
  concurrency: 5,
  harness: { name: "noop", open: async () => noop() },
  runner,
});
