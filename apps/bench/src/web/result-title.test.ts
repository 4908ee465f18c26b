import { expect, test } from "vitest";
import { published } from "../../test/published.ts";
import { sampleWorkload } from "../../test/workload-sample.ts";
import { titleOf } from "./result-title.ts";

function titleWith(isSet: boolean): string {
  const commits = { requestedMs: 2, times: [{ id: "postgres", isSet, measuredMs: 5 }] };
  return titleOf({ id: "run", report: sampleWorkload([], { commits }) });
}

test("a title states the commit time that --commit achieved, not the one that it requested", () => {
  expect(titleWith(true)).toContain(", 5.00 ms commit on PostgreSQL");
  expect(titleWith(false)).not.toContain("commit");
});

test("a title states the measured latency", () => {
  const report = sampleWorkload([], { latency: { requestedMs: 1, measuredMs: 4.6 } });
  expect(titleOf({ id: "run", report })).toMatch(/, 4\.60 ms latency$/);
});

test("a title names a pair of strategies, also if nothing was measured", () => {
  const results = published.results.filter(
    ({ strategy, scenario }) =>
      ["memory", "async-lock"].includes(strategy) && scenario === "uncontended",
  );
  const notMeasured = results.map((key) => ({ ...key, kind: "absent", why: "" }) as const);
  const titles = [{ results }, { results: [], notMeasured, cannot: [] }].map((found) =>
    titleOf({ id: "run", report: { ...published, ...found } }),
  );
  expect(titles[0]).toContain("memory, async-lock, uncontended");
  expect(titles[1]).toMatch(/memory, async-lock, uncontended.*\(nothing measured\)$/);
});

test("the title of a workload without figures names the backends that it tried", () => {
  const report = sampleWorkload([], { notMeasured: [{ id: "redis", why: "no server" }] });
  expect(titleOf({ id: "run", report })).toMatch(/, Redis$/);
});
