import { afterAll, describe, test } from "vitest";
import {
  type ConformanceOptions,
  type Harness,
  runConformance,
} from "../../packages/conformance/dist/index.js";
import { fileHarness } from "../../packages/conformance/test/file-harness.ts";
import { postgresHarness } from "../../packages/postgres/test/harness.ts";
import { ioredis6 } from "../../packages/redis/test/drivers.ts";
import { redisHarness } from "../../packages/redis/test/harness.ts";
import { open } from "./open-provider.mjs";

const HARNESSES = {
  redis: () => redisHarness(ioredis6),
  postgres: () => postgresHarness(),
  file: async () => fileHarness(),
};

/** Runs a backend's own conformance harness, with every client in a worker thread. */
export async function runThroughThread(
  backend: keyof typeof HARNESSES,
  choose: NonNullable<ConformanceOptions["choose"]> = () => true,
): Promise<void> {
  const { urlOf, ...direct } = await HARNESSES[backend]();
  const harness: Harness = {
    ...direct,
    name: `${backend} through a worker thread`,
    open: (options) => open(urlOf(options)),
    child: {
      module: new URL("open-provider.mjs", import.meta.url).href,
      // With `answerMs`, a client bypasses the fault proxy.
      env: { HOLDFAST_TEST_URL: urlOf({ answerMs: 1_000 }) },
    },
  };
  await runConformance({
    concurrency: 3,
    harness,
    runner: { describe, test, after: afterAll },
    choose,
  });
}
