import { fileURLToPath } from "node:url";
import { beforeAll, expect, test } from "vitest";
import type { WorkloadResult } from "../../apps/bench/src/workload/workload-result.ts";
import { BUILD_MS_MAX, preparePrivateEngine, runWithDocker, WITH_ENGINE } from "./with-engine.ts";

const BENCH = fileURLToPath(new URL("../../apps/bench/src/main.ts", import.meta.url));
/** Long enough that the noise of a busy machine stays below a quarter of it. */
const COMMIT_MS = 40;

beforeAll(preparePrivateEngine, BUILD_MS_MAX);

test("--commit sets the commit time of PostgreSQL in a container", async () => {
  const flags = `--strategies postgres,postgres-table --latency 1ms --commit ${COMMIT_MS}ms --processes 1 --rate 10 --seconds 1 --rounds 1 --json -`;
  const output = await runWithDocker([WITH_ENGINE, process.execPath, BENCH, ...flags.split(" ")]);
  const { commits, rows } = JSON.parse(output) as WorkloadResult;
  const measuredMs = expect.toSatisfy((ms: number) => Math.abs(ms - COMMIT_MS) <= COMMIT_MS / 4);
  expect(commits?.times).toEqual(
    ["postgres", "postgres-table"].map((id) => ({ id, isSet: true, measuredMs })),
  );
  expect(rows.map(({ p50Ms }) => Number(p50Ms) > 0.75 * COMMIT_MS)).toEqual([true, true]);
});
