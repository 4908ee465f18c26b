import { fileURLToPath } from "node:url";
import { beforeAll, expect, test } from "vitest";
import { BUILD_MS_MAX, preparePrivateEngine, runWithDocker, WITH_ENGINE } from "./with-engine.ts";

const PROGRAM = fileURLToPath(new URL("bench-stop-program.mjs", import.meta.url));

// The tests count containers, so they never use an engine that is already running.
beforeAll(preparePrivateEngine, BUILD_MS_MAX);

async function endRun(how: string): Promise<{ readonly log?: readonly string[] }> {
  return JSON.parse(await runWithDocker([WITH_ENGINE, process.execPath, PROGRAM, how]));
}

test("Stop in the benchmark's page removes every container", async () => {
  expect(await endRun("measuring")).toMatchObject({
    notMeasured: [],
    during: 6,
    after: 0,
    phase: "stopped",
  });
});

test("Stop while the servers start removes their containers, and starts no more", async () => {
  const ended = await endRun("starting");
  expect(ended).toMatchObject({ after: 0, phase: "stopped" });
  expect(ended.log?.join()).not.toContain("started 5");
});

test("closing the benchmark's terminal removes every container", async () => {
  expect(await endRun("hang-up")).toEqual({ during: 6, after: 0 });
});
