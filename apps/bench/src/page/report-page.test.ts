import { expect, test } from "vitest";
import type { Result } from "../method/outcome.ts";
import { findingsOf } from "../report/findings.ts";
import type { Report } from "../report/report.ts";
import { contentionTopic, topics } from "../report/topics.ts";
import { reportPage } from "./report-page.ts";

function spread(median: number, min = median, max = median) {
  return { median, min, max, rounds: 3 };
}

function result(key: Pick<Result, "strategy" | "scenario"> & Partial<Result>): Result {
  return { variant: "v", params: {}, metrics: {}, ratios: {}, values: {}, ...key };
}

function report(results: readonly Result[], more: Partial<Report> = {}): Report {
  return {
    machine: {
      cpu: "a processor",
      cores: 2,
      memoryGib: 4,
      os: "a system",
      arch: "x64",
      loadBefore: 0,
      pinnedCore: null,
      serverPinned: null,
    },
    versions: { node: "20.20.2" },
    complete: true,
    notForGating: false,
    results,
    noise: [],
    cannot: [],
    notMeasured: [],
    ...more,
  };
}

const HOSTILE = `<img src=x onerror="alert('x')">`;

test("names from a result are HTML-escaped everywhere", () => {
  const page = reportPage(
    report(
      ["uncontended", "contended", "pause", "handoff"].map((scenario) =>
        result({
          scenario,
          strategy: HOSTILE,
          variant: HOSTILE,
          metrics: {
            p50Us: spread(1),
            p99Us: spread(2),
            switchesPerSecond: spread(1),
            jain: spread(1),
            commandsPerHandoff: spread(2),
          },
          ratios: { [HOSTILE]: { p50Us: spread(1) } },
        }),
      ),
      {
        versions: { [HOSTILE]: HOSTILE },
        flags: ["--strategies", HOSTILE],
        notMeasured: [
          { strategy: HOSTILE, scenario: HOSTILE, variant: "v", kind: "failed", why: HOSTILE },
        ],
        comparison: { changes: [], comparedCount: 0, differences: [HOSTILE] },
      },
    ),
  );
  expect(page).not.toContain("<img");
  expect(page).not.toContain(`onerror="`);
  expect(page).toContain("&lt;img src=x");
});

test("the page of an empty run states that nothing was measured", () => {
  const page = reportPage(report([], { complete: false }));
  expect(page).toContain("Nothing was measured.");
  expect(page).toContain("only finished rounds are shown");
});

/** Returns the summary sentences for a scenario. */
function summaries(scenario: string, results: readonly Result[], more: Partial<Report> = {}) {
  const topic = topics.find((one) => one.scenario === scenario) ?? contentionTopic;
  return findingsOf(topic, report(results, more)).map(({ sentences }) => sentences.join(" "));
}

const cycle = (strategy: string, ...[median, min, max]: Parameters<typeof spread>) =>
  result({ strategy, scenario: "uncontended", metrics: { p50Us: spread(median, min, max) } });

test("the summary compares Holdfast's default strategy with the best library on the same backend", () => {
  const results = [
    cycle("raw-ioredis", 10),
    cycle("redis-ioredis", 140),
    cycle("redis-node-redis", 130),
    cycle("verrou", 120),
    cycle("node-redlock-5", 300),
    cycle("redlock", 1),
    cycle("memory", 1),
  ];
  expect(summaries("uncontended", results)).toEqual([
    "verrou: 120 µs to acquire and release. Holdfast: 140 µs.",
    "Holdfast: 1.00 µs to acquire and release.",
    "Holdfast: 1.00 µs to acquire and release.",
  ]);
});

test("a difference within the noise is marked as such", () => {
  const close = "The difference is within the noise of this run.";
  const overlapping = [cycle("redis-ioredis", 14, 13, 16), cycle("verrou", 12, 11, 13.5)];
  expect(summaries("uncontended", overlapping)[0]).toContain(close);
  const apart = [cycle("redis-ioredis", 14), cycle("verrou", 12)];
  expect(summaries("uncontended", apart)[0]).not.toContain(close);
  const key = { strategy: "raw-ioredis", scenario: "uncontended", variant: "v" };
  // The control shows noise of up to 25%.
  const noise = [{ ...key, ratios: { p50Us: spread(1, 0.8, 1.1) }, tooNoisy: [] }];
  expect(summaries("uncontended", apart, { noise })[0]).toContain(close);
});

test("the summary reports starvation regardless of throughput", () => {
  const contendedResult = (strategy: string, switches: number, starved: number) =>
    result({
      strategy,
      scenario: "contended",
      params: { processes: 4, contenders: 16 },
      metrics: { switchesPerSecond: spread(switches), starved: spread(starved) },
    });
  expect(
    summaries("contended", [
      contendedResult("redis-ioredis", 760, 0),
      contendedResult("verrou", 125, 43),
    ]),
  ).toEqual([
    "Holdfast: 760 hand-offs per second, no caller starved. Best other library, verrou: 125, 43 of 64 starved.",
  ]);
  expect(
    summaries("contended", [
      contendedResult("redis-ioredis", 400, 0),
      contendedResult("verrou", 900, 2.5),
    ]),
  ).toEqual([
    "verrou: 900 hand-offs per second, about 3 of 64 starved. Holdfast: 400, no caller starved.",
  ]);
});

test("each summary has a labelled chart and a table of figures", () => {
  const page = reportPage(report([cycle("redis-ioredis", 14, 13, 16), cycle("verrou", 120)]));
  const sentence = "Holdfast: 14.0 µs to acquire and release. Best other library, verrou: 120 µs.";
  const chart = page.match(/<svg.*?<\/svg>/s)?.[0] ?? "";
  expect(chart).toContain(`aria-label="${sentence}"`);
  expect(chart.match(/<rect /g)).toHaveLength(2);
  expect(chart).not.toMatch(/NaN|Infinity|undefined/);
  expect(page).toContain("<td>14.0 µs</td><td>13.0–16.0 µs</td>");
});
