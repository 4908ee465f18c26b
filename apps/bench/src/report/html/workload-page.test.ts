import { fileURLToPath } from "node:url";
import { parseHTML } from "linkedom";
import { expect, test } from "vitest";
import { sampleRow, sampleWorkload } from "../../../test/workload-sample.ts";
import { conclusionOf } from "../../workload/conclusion.ts";
import type { WorkloadResult } from "../../workload/workload-result.ts";
import { WORKLOAD_DEFAULTS } from "../../workload/workload-settings.ts";
import { readResult } from "../json/read-result.ts";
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

/** The text that is visible before anything is unfolded. */
function visibleText(result: WorkloadResult): string {
  const { document } = parseHTML(workloadPage(result));
  for (const fold of document.querySelectorAll("details")) fold.remove();
  return document.querySelector("main")?.textContent ?? "";
}

function concluded(result: WorkloadResult): WorkloadResult {
  return { ...result, conclusion: conclusionOf(result) };
}

test("a failed or inconclusive row comes last with its reason, and a failed row has the longest bar", () => {
  const rows = [
    sampleRow("file", 5, { overlaps: 3 }),
    sampleRow("mysql", null, { failures: 100 }),
    sampleRow("etcd", 10, { inconclusive: "client-lag" }),
    sampleRow("postgres-table", 120, { meetsTarget: false, failures: 2 }),
    sampleRow("redis", 60, { meetsTarget: true }),
  ];
  const result = sampleWorkload(rows, { settings: { ...WORKLOAD_DEFAULTS, p99Ms: 75 } });
  expect(attributes(result, ".p99 .wide", "aria-label")).toEqual([
    "p99 wait. Redis: 60.0 ms; PostgreSQL table: 120 ms, missed, 2 failed; etcd: 10.0 ms, inconclusive; " +
      "Local files: 3 overlaps; MySQL: 100 requests failed; ideal lock 50.0 ms; target 75.0 ms.",
  ]);
  const [fast = 0, slow = 0, ...others] = attributes(result, ".wide .bar rect", "width").map(
    Number,
  );
  expect(slow / fast).toBeCloseTo(2);
  expect(others.map((width) => width > slow)).toEqual([false, true, true]);
});

test("the line on a bar spans the lowest and the highest round", () => {
  const result = sampleWorkload([sampleRow("redis", 60, { roundP99Ms: [60, 90, 30] })]);
  const pixels = (selector: string, name: string) =>
    Number(attributes(result, `.wide ${selector}`, name)[0]);
  const msAt = (end: string) =>
    (60 * (pixels(".rounds line", end) - pixels(".bar rect", "x"))) / pixels(".bar rect", "width");
  expect([msAt("x1"), msAt("x2")].map(Math.round)).toEqual([30, 90]);
});

test("Holdfast's failures and the run's warnings are visible, and other libraries are folded", () => {
  const rows = [
    sampleRow("redis", 60, { failures: 2, firstError: "refused" }),
    sampleRow("verrou", 70, { group: "redis", failures: 3, firstError: "gave up" }),
  ];
  const notMeasured = [{ id: "mysql", why: "install it" }];
  const result = sampleWorkload(rows, { complete: false, notMeasured });
  expect(visibleText(result)).toMatch(
    /A conclusion\.Interrupted.*MySQL: install it.*p99 wait.*Redis: 2 requests failed/s,
  );
  expect(visibleText(result)).not.toContain("verrou");
  expect(workloadPage(result)).toContain("verrou on Redis: 3 requests failed");
  expect(visibleText(sampleWorkload(rows.slice(1)))).toContain(
    "verrou on Redis: 3 requests failed",
  );
});

test("the page's conclusion has names for people, and the stored one has identifiers", () => {
  const result = concluded(
    sampleWorkload([
      sampleRow("redlock-one-down", 60),
      sampleRow("postgres", 61),
      sampleRow("pg-pool", 55, { group: "postgres" }),
    ]),
  );
  expect(result.conclusion.text).toMatch(
    /redlock-one-down and postgres are level.*pool on postgres/,
  );
  expect(visibleText(result)).toContain(
    "Redlock (one server down) and PostgreSQL advisory locks are level",
  );
  expect(visibleText(result)).toContain("pg_advisory_lock on a pool (55.0 ms)");
});

test.each(["--url", "--config"])(
  "a backend of %s keeps a name that is also a strategy's id",
  (flag) => {
    const result = concluded(sampleWorkload([sampleRow("postgres", 60)], { flags: [flag, "x"] }));
    expect(visibleText(result)).toContain("postgres has a p99 wait");
    expect(workloadPage(result)).not.toContain("PostgreSQL");
  },
);

test("a result that 1.1.1 saved gets bars and names for people", () => {
  const file = new URL("../../../test/workload-1.1.1.json", import.meta.url);
  const result = readResult(fileURLToPath(file)) as WorkloadResult;
  expect(attributes(result, ".wide .bar rect", "width")).toHaveLength(2);
  expect(visibleText(result)).toContain("Redis meets the p99 target of 200 ms.");
});

test("the backends share a chart, and other libraries get a chart for their backend", () => {
  const result = sampleWorkload([
    sampleRow("redis", 60),
    sampleRow("node-redlock-5-tuned", 700, { group: "redis" }),
    sampleRow("etcd", 90, { inconclusive: "client-lag" }),
    sampleRow("noop", 31, { overlaps: 457 }),
  ]);
  expect(attributes(result, "details .wide", "aria-label")).toEqual([
    "Wait by percentile. At p99: etcd ? 90.0 ms, Redis 60.0 ms, ideal lock 50.0 ms, noop overlaps.",
    "Wait by percentile. At p99: redlock 5 (tuned) 700 ms, Holdfast 60.0 ms, ideal lock 50.0 ms.",
  ]);
});

test("a line whose p99 equals the target passes through the target's mark", () => {
  const settings = { ...WORKLOAD_DEFAULTS, p99Ms: 60 };
  const result = sampleWorkload([sampleRow("redis", 60)], { settings });
  const [mark] = attributes(result, 'details .wide g[fill="var(--bad)"] path', "transform");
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

test.each([
  [{}, ", or raise --hot"],
  [{ hot: 0, hotPercent: 0 }, ", or raise --names"],
  [{ names: 4, hotPercent: 10 }, ", or raise --names"],
  [{ names: 5 }, ""],
])("if an ideal lock misses the target of the load %j, the advice ends with '%s'", (load, end) => {
  const settings = { ...WORKLOAD_DEFAULTS, ...load, p99Ms: 10 };
  const result = concluded(sampleWorkload([sampleRow("redis", 60)], { settings }));
  expect(visibleText(result)).toContain(`lower --hold or --rate${end}.`);
});

test("the caption explains how several backends are compared", () => {
  const rows = [sampleRow("redis", 60), sampleRow("etcd", 65)];
  expect(visibleText(sampleWorkload(rows))).toContain("backends are compared round by round");
  expect(visibleText(sampleWorkload(rows.slice(1)))).not.toContain("round by round");
});

test.each([".p99 .wide", ".p99 .narrow", "details .wide", "details .narrow"])(
  "the chart %s shows where two long names differ",
  (chart) => {
    const rows = ["east", "west"].map((zone) =>
      sampleRow(`production-payments-${zone}-primary-lock-cluster`, 60),
    );
    const { document } = parseHTML(workloadPage(sampleWorkload(rows)));
    expect(document.querySelector(chart)?.textContent).toMatch(/payments-east.*payments-west/s);
  },
);
