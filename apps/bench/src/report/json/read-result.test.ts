import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, beforeAll, expect, test } from "vitest";
import { sampleRow, sampleWorkload } from "../../../test/workload-sample.ts";
import { reportPage } from "../html/report-page.ts";
import { workloadPage } from "../html/workload-page.ts";
import { comparisonOf } from "../sections/comparison-of.ts";
import { sectionText } from "../terminal/report-text.ts";
import {
  asScenarioResult,
  parseResult,
  ResultError,
  readResult,
  type SavedResult,
} from "./read-result.ts";

const stored = (name: string) =>
  readResult(
    fileURLToPath(new URL(`../../../../../test/released/stored/${name}.json`, import.meta.url)),
  );
const scenarios = asScenarioResult(stored("benchmark-result"), "");
const [result] = scenarios.results;
const report = { ...scenarios, results: scenarios.results.slice(0, 1), gates: [] };

let folder: string;

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), "holdfast-bench-"));
});

afterAll(() => rmSync(folder, { recursive: true }));

function read(text: string): unknown {
  const file = join(folder, "report.json");
  writeFileSync(file, text);
  return readResult(file);
}

test("a valid report is returned unchanged", () => {
  expect(read(JSON.stringify(report))).toEqual(report);
});

test.each<[RegExp, unknown]>([
  [/its content is not an object/, null],
  [/settings is missing/, { ...sampleWorkload([]), settings: undefined }],
  [
    /rows\[0\]\.curveMs is missing/,
    { ...sampleWorkload([]), rows: [{ ...sampleRow("a", 1), curveMs: undefined }] },
  ],
  [/versions is not an object/, { ...report, versions: [] }],
  [/complete is missing/, { ...report, complete: undefined }],
  [/notForGating is not a boolean/, { ...report, notForGating: 1 }],
  [/results is not an array/, { ...report, results: {} }],
  [/results\[1\] is not an object/, { ...report, results: [result, null] }],
  [/results\[0\]\.variant is not a string/, { ...report, results: [{ ...result, variant: 3 }] }],
  [
    /metrics\.p50Us is not an object/,
    { ...report, results: [{ ...result, metrics: { p50Us: null } }] },
  ],
  [
    /ratios\.raw\.p50Us\.median is missing/,
    { ...report, results: [{ ...result, ratios: { raw: { p50Us: {} } } }] },
  ],
])("an invalid report is rejected with %s", (message, value) => {
  expect(() => read(JSON.stringify(value))).toThrow(ResultError);
  expect(() => read(JSON.stringify(value))).toThrow(message);
});

test.each(["utf-8", "utf-16le"] as const)(
  "a report in %s with a byte order mark is read",
  (encoding) => {
    expect(parseResult(Buffer.from(`\ufeff${JSON.stringify(report)}`, encoding), "a")).toEqual(
      report,
    );
  },
);

/** Copies of a value that each lack one field. Only the first item of an array loses fields. */
function withoutEachField(value: unknown, path = ""): readonly (readonly [string, unknown])[] {
  if (typeof value !== "object" || value === null) return [];
  if (Array.isArray(value)) {
    return withoutEachField(value[0], path).map(([field, item]) => [field, value.with(0, item)]);
  }
  return Object.entries(value).flatMap(([name, field]) =>
    [[`${path}.${name}`, undefined] as const, ...withoutEachField(field, `${path}.${name}`)].map(
      ([lacking, rest]) => [lacking, { ...value, [name]: rest }] as const,
    ),
  );
}

test.each([
  ["scenarios", report],
  ["a workload", stored("workload-result")],
])("a result of %s that lacks any one field is rejected by name, or shown intact", (_, whole) => {
  const isFaulty = (damaged: unknown): boolean => {
    try {
      const one: SavedResult = parseResult(Buffer.from(JSON.stringify(damaged)), "mine.json");
      const page = "kind" in one ? workloadPage(one) : reportPage(one);
      return /undefined|NaN/.test(page + sectionText(comparisonOf(one, whole)));
    } catch (error) {
      return !(error instanceof ResultError && error.message.startsWith("mine.json "));
    }
  };
  const faulty = withoutEachField(whole).filter(([, damaged]) => isFaulty(damaged));
  expect(faulty.map(([field]) => field)).toEqual([]);
});
