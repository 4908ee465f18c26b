import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { parseResult, ResultError, readResult } from "./read-result.ts";

const spread = { median: 1, min: 1, max: 1, rounds: 1 };
const result = {
  strategy: "memory",
  scenario: "uncontended",
  variant: "1 caller",
  params: { callers: 1 },
  metrics: { p50Us: spread },
  ratios: { "async-mutex": { p50Us: spread } },
};
const report = {
  machine: {},
  versions: {},
  complete: true,
  notForGating: false,
  results: [result],
};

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
  [/expected an object/, null],
  [/settings is not an object/, { kind: "workload", machine: {}, versions: {} }],
  [/versions is not an object/, { ...report, versions: [] }],
  [/complete is not a boolean/, { ...report, complete: undefined }],
  [/notForGating is not a boolean/, { ...report, notForGating: 1 }],
  [/results is not an array/, { ...report, results: {} }],
  [/results\[1\]: expected an object/, { ...report, results: [result, null] }],
  [/results\[0\]: variant is not a string/, { ...report, results: [{ ...result, variant: 3 }] }],
  [
    /results\[0\]: params is not an object/,
    { ...report, results: [{ ...result, params: undefined }] },
  ],
  [
    /metrics has an entry without median, min, max and rounds/,
    { ...report, results: [{ ...result, metrics: { p50Us: null } }] },
  ],
  [
    /ratios has an entry without median, min, max and rounds/,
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
