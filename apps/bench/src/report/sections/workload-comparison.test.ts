import { stripVTControlCharacters } from "node:util";
import { expect, test } from "vitest";
import { sampleRow, sampleWorkload } from "../../../test/workload-sample.ts";
import type { WorkloadResult, WorkloadRow } from "../../workload/workload-result.ts";
import { WORKLOAD_DEFAULTS } from "../../workload/workload-settings.ts";
import { sectionText } from "../terminal/report-text.ts";
import { workloadComparison } from "./workload-comparison.ts";

const usual = { roundP50Ms: [1, 2, 3], roundP99Ms: [40, 50, 60], roundFailures: [0, 0, 0] };
const before = sampleWorkload([sampleRow("redis", 50, usual)]);

function textOf(row: Partial<WorkloadRow>, more: Partial<WorkloadResult> = {}): string {
  const after = sampleWorkload([sampleRow("redis", 50, { ...usual, ...row })], more);
  const text = stripVTControlCharacters(sectionText(workloadComparison(before, after)));
  return text.replaceAll(/[ │]+/g, " ");
}

test.each<[Partial<WorkloadRow>, string]>([
  [{ p50Ms: 4, roundP50Ms: [3.1, 4, 5] }, "median 2.00 ms 4.00 ms higher (2.00 ×)"],
  [{ p50Ms: 4, roundP50Ms: [3, 4, 5] }, "median 2.00 ms 4.00 ms within the noise"],
  [{ p99Ms: 25, roundP99Ms: [20, 25, 39] }, "p99 50.0 ms 25.0 ms lower (0.50 ×)"],
  [{ p99Ms: 25, roundP99Ms: [20, 25] }, "p99 50.0 ms 25.0 ms unknown"],
  [{ p99Ms: 25, roundP99Ms: [20, 25, 39], inconclusive: "few-requests" }, "? 25.0 ms unknown"],
  [{ p99Ms: null, roundP99Ms: [null, null, null] }, "p99 50.0 ms failed higher \n"],
  [{ failures: 1, roundFailures: [0, 1, 0] }, "failed 0 1 of 2000 higher"],
  [{ failures: 1, roundFailures: [1], roundP99Ms: [50] }, "failed 0 1 of 2000 unknown"],
  [{ id: "etcd" }, "p99 – 50.0 ms –"],
  [{ requests: 0, p50Ms: null }, "median 2.00 ms – –"],
  [{ p50Ms: 9, roundP50Ms: [null, null, 9] }, "median 2.00 ms 9.00 ms unknown"],
  [{ p50Ms: null, roundP50Ms: [null, null, 9], roundFailures: [9, 9, 0] }, "ms failed higher"],
  [{ inconclusive: "client-failure" }, "median 2.00 ms ? 2.00 ms unknown"],
  [{ inconclusive: "client-failure" }, "failed 0 ? 0 unknown"],
])("%j is shown as %j", (row, line) => {
  expect(textOf(row)).toContain(line);
});

test("a median without its rounds, as earlier versions saved it, gets no verdict", () => {
  const old = sampleWorkload([sampleRow("redis", 50, { p50Ms: 9 })]);
  expect(sectionText(workloadComparison(old, before))).toMatch(/median.*9\.00 ms.*unknown/);
});

test("another load, latency or version is named above the table, but another target is the same load", () => {
  const withLoad = (load: object) => textOf({}, { settings: { ...WORKLOAD_DEFAULTS, ...load } });
  expect(withLoad({ rate: 50 })).toMatch(/loads differ.*before: 100 requests.*after: 50 requests/s);
  expect(withLoad({ p99Ms: 50 })).not.toMatch(/loads differ|Differs/);
  const latency = { requestedMs: 2, measuredMs: 2.1 };
  expect(textOf({}, { latency, versions: { node: "26.0.0" } })).toMatch(
    /latency: none → 2\.10 ms.*node 24\.0\.0 → 26\.0\.0.*median/s,
  );
});

test("another limit for a wait is named, because it decides which requests fail", () => {
  expect(textOf({}, { waitMsMax: 20_000 })).toContain("a wait fails after: 5.00 s → 20.0 s");
});

test("another commit time is named, whether or not --commit caused it", () => {
  const withCommit = (measuredMs: number, requestedMs?: number) =>
    sampleWorkload([], {
      commits: { requestedMs, times: [{ id: "postgres", isSet: !!requestedMs, measuredMs }] },
    });
  const textTo = (after: WorkloadResult) => sectionText(workloadComparison(withCommit(1), after));
  expect(textTo(withCommit(2, 2))).toMatch(/--commit: none → 2 ms.*postgres: 1\.00 ms → 2\.00 ms/s);
  expect(textTo(withCommit(3))).toContain("commit time of postgres: 1.00 ms → 3.00 ms");
  expect(textTo(withCommit(1.1))).not.toContain("Differs");
  expect(textTo(before)).not.toContain("Differs");
});
