import { openProvider } from "@holdfast/backends";
import { redisBench } from "@holdfast/backends/redis/bench";
import { createLocks } from "@holdfast/core";
import { startRedis, until } from "@holdfast/test-servers";
import { assert, expect, onTestFinished, test } from "vitest";
import { commandsIn } from "../src/harness/servers/server-meter.ts";

/** On a server that cannot evict, scripts read the policy again when this key has expired. */
const POLICY_KEY = "holdfast:fence:held";
const SAMPLE_CYCLES = 50;

test("a cycle counts as two commands if its script calls one that the sample lacks", async () => {
  assert(redisBench.scriptCommandsDuring && redisBench.calls);
  const server = await startRedis();
  onTestFinished(() => server.stop());
  await using locks = createLocks({ provider: await openProvider(server.url) });
  const runCycles = async () => {
    for (let count = 0; count < SAMPLE_CYCLES; count += 1) await locks.using("short", () => {});
  };
  await runCycles();
  const { commands } = await redisBench.scriptCommandsDuring([server.url], runCycles);

  const before = await redisBench.calls(server);
  await locks.using("long", () =>
    until("the policy's key expires", async () => !(await server.command("EXISTS", POLICY_KEY))),
  );
  const after = await redisBench.calls(server);

  expect(after.get("zrem")).toBeGreaterThan(before.get("zrem") ?? 0);
  expect(commandsIn(after, commands) - commandsIn(before, commands)).toBe(2);
});
