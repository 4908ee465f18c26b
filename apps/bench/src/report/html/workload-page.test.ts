import { parseHTML } from "linkedom";
import { expect, test } from "vitest";
import { sampleRow, sampleWorkload } from "../../../test/workload-sample.ts";
import type { WorkloadResult } from "../../workload/workload-result.ts";
import { WORKLOAD_DEFAULTS } from "../../workload/workload-settings.ts";
import { workloadPage } from "./workload-page.ts";

/** The values of an attribute in the page. */
function attributes(result: WorkloadResult, selector: string, name: string): readonly string[] {
  const { document } = parseHTML(workloadPage(result));
  return [...document.querySelectorAll(selector)].map((one) => one.getAttribute(name) ?? "");
}

/** The points of the first row's line, as "x,y". */
function pointsOf(result: WorkloadResult): readonly string[] {
  const [path = ""] = attributes(result, '.wide g[stroke="var(--series-0)"] path', "d");
  return path.slice(1).split("L");
}

test("the backends share a chart, and other libraries get a chart for their backend", () => {
  const result = sampleWorkload([
    sampleRow("redis", 60),
    sampleRow("node-redlock-5-tuned", 700, { group: "redis" }),
    sampleRow("etcd", 90, { inconclusive: "client-lag" }),
    sampleRow("noop", 31, { overlaps: 457 }),
  ]);
  expect(attributes(result, ".wide", "aria-label")).toEqual([
    "Wait by percentile. At p99: etcd ? 90.0 ms, redis 60.0 ms, ideal lock 50.0 ms, noop overlaps.",
    "Wait by percentile. At p99: redlock 5 (tuned) 700 ms, Holdfast 60.0 ms, ideal lock 50.0 ms.",
  ]);
});

test("a line whose p99 equals the target passes through the target's mark", () => {
  const settings = { ...WORKLOAD_DEFAULTS, p99Ms: 60 };
  const result = sampleWorkload([sampleRow("redis", 60)], { settings });
  const [mark] = attributes(result, '.wide g[fill="var(--bad)"] path', "transform");
  const pixelsOf = (text = "") => text.match(/[\d.]+/g)?.map((value) => Math.round(Number(value)));
  expect(pixelsOf(mark)).toHaveLength(2);
  expect(pixelsOf(mark)).toEqual(pixelsOf(pointsOf(result)[3]));
});

test("a line ends where requests failed", () => {
  const result = sampleWorkload([sampleRow("redis", null, { failures: 100 })]);
  expect(pointsOf(result)).toHaveLength(3);
  expect(workloadPage(result)).toContain("Beyond a ×, requests failed.");
});

test.each([
  ["no rows", []],
  ["only failures", [sampleRow("redis", null, { curveMs: [null, null, null, null, null] })]],
  ["no waits", [sampleRow("memory", 0, { curveMs: [0, 0, 0, 0, 0] })]],
])("a result with %s has its conclusion and no invalid number", (_title, rows) => {
  const { ideal: _ideal, ...result } = sampleWorkload(rows);
  const page = workloadPage(result);
  expect(page.match(/A conclusion\./g)).toHaveLength(1);
  expect(page).not.toMatch(/NaN|Infinity|undefined/);
});

test("a backend's name is displayed as text", () => {
  const name = '"><img src=x>';
  const page = workloadPage(
    sampleWorkload([sampleRow(name, 60), sampleRow("peer", 70, { group: name })]),
  );
  expect(page).not.toContain("<img");
  expect(page).toContain("&lt;img src=x&gt;</text>");
});
