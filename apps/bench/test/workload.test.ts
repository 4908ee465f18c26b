import { expect, test } from "vitest";
import { WorkloadProcess } from "./workload-process.ts";

test("the workload reports overlaps on noop: first, and none on memory:", async () => {
  const bench = new WorkloadProcess(
    "--url noop: --url memory: --seconds 0.3 --rounds 1".split(" "),
  );
  const [noop, memory] = (await bench.result(1)).rows;
  expect(noop?.overlaps).toBeGreaterThan(0);
  expect(memory).toMatchObject({ overlaps: 0, processes: 1, requests: noop?.requests });
  expect(bench.stderr).toContain(
    "Wait for a lock\nTwo requests held the same lock at once on noop (",
  );
  expect(bench.stderr).toContain("memory ran in one process");
}, 60_000);

test.each(["atMost=5", "shared=true"])(
  "the workload rejects memory:?%s, which is not a mutex",
  async (option) => {
    const bench = new WorkloadProcess([`--url=memory:?${option}`, "--seconds=0.3", "--rounds=1"]);
    expect(await bench.exitCode()).toBe(64);
    expect(bench.stderr).toMatch(/measures a mutex.*--scenarios readers,semaphore/);
  },
);
