import { stripVTControlCharacters } from "node:util";
import { expect, test } from "vitest";
import { sampleRow, sampleWorkload } from "../../../test/workload-sample.ts";
import type { WorkloadResult } from "../../workload/workload-result.ts";
import { WORKLOAD_DEFAULTS } from "../../workload/workload-settings.ts";
import { workloadText } from "./workload-text.ts";

const textOf = (result: WorkloadResult) => stripVTControlCharacters(workloadText(result));

function cellsOf(result: WorkloadResult): readonly (readonly string[])[] {
  const lines = textOf(result)
    .split("\n")
    .filter((line) => line.startsWith("│"));
  return lines.map((line) =>
    line
      .split("│")
      .slice(1, -1)
      .map((cell) => cell.trim()),
  );
}

test("the table shows the longest wait, or a dash for an older result", () => {
  const result = sampleWorkload([sampleRow("redis", 60, { maxMs: 2_500 }), sampleRow("etcd", 90)]);
  expect(cellsOf(result).map((cells) => cells[3])).toEqual(["longest", "2.50 s", "–", "–"]);
});

test("other libraries have the manual's names, below the backend whose servers they use", () => {
  const result = sampleWorkload([
    sampleRow("redis", 60),
    sampleRow("postgres-table", 80),
    sampleRow("node-redlock-5-tuned", 70, { group: "redis" }),
    sampleRow("verrou-postgres-table", 700, { group: "postgres-table" }),
  ]);
  expect(cellsOf(result).map(([name]) => name)).toEqual([
    "library",
    "ideal lock",
    "On redis",
    "Holdfast",
    "redlock 5 (tuned)",
    "On postgres-table",
    "Holdfast",
    "verrou",
  ]);
});

test("the widest table fits into 80 columns, and keeps a long name", () => {
  const name = "Z".repeat(100);
  const wide = {
    p50Ms: 55.5,
    maxMs: 77.7,
    failures: 1_000_000,
    inconclusive: "client-lag",
    meetsTarget: false,
  } as const;
  const rows = [sampleRow(name, 66.6, wide), sampleRow(name, 66.6, { ...wide, group: name })];
  const text = textOf(sampleWorkload(rows, { settings: { ...WORKLOAD_DEFAULTS, p99Ms: 60 } }));
  const table = text.split("\n").filter((line) => /^[┌│└]/.test(line));
  expect(Math.max(...table.map(({ length }) => length))).toBe(80);
  expect(table.join("").match(/Z/g)).toHaveLength(2 * name.length);
});

test.each([
  [1.5, false],
  [2.5, true],
])("a load of %d on two cores gets a warning: %s", (loadBefore, isWarned) => {
  const result = sampleWorkload([sampleRow("redis", 60)]);
  const text = textOf({ ...result, machine: { ...result.machine, cores: 2, loadBefore } });
  expect(text.includes("The machine was busy")).toBe(isWarned);
});

test("only a result with equal holds notes that they understate the wait", () => {
  const result = sampleWorkload([sampleRow("redis", 60)]);
  const varying = textOf({ ...result, settings: { ...WORKLOAD_DEFAULTS, holdP99Ms: 100 } });
  expect(textOf(result)).toContain("Equal holds understate the wait");
  expect(varying).not.toContain("Equal holds");
  expect(varying.replaceAll("\n", " ")).toContain("20 ms on average (p99: 100 ms)");
});
