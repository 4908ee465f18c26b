import { expect, test } from "vitest";
import { parseRun } from "./command-line.ts";

test.each([
  ["2ms", 2],
  ["0.5ms", 0.5],
  ["0ms", undefined],
  ["0", undefined],
])("--latency %s adds %s ms", (value, latencyMs) => {
  expect(parseRun(["--latency", value]).latencyMs).toBe(latencyMs);
});

test.each([
  [[]],
  [["2"]],
  [["-2ms"]],
  [["2s"]],
  [["101ms"]],
  [["0.01ms"]],
  [["1ms", "--latency", "2ms"]],
])("--latency %j is rejected with the accepted form", (values) => {
  expect(() => parseRun(["--latency", ...values])).toThrow("from 0.1ms to 100ms");
});

test("only a number without a unit gets the advice to add one", () => {
  expect(() => parseRun(["--latency", "2"])).toThrow("100ms with its unit, such as 20ms, not 2");
  expect(() => parseRun(["--latency", "101ms"])).toThrow('100ms, such as 20ms, not "101ms"');
});

test.each([
  [["--gate"], "cannot be combined"],
  [["--publish"], "remove --latency"],
  [["--strategies", "memory,file"], "applies to none"],
  [["--scenarios", "shell,package"], "applies to none"],
])("--latency is rejected with %j", (flags, message) => {
  expect(() => parseRun(["--latency", "2ms", ...flags])).toThrow(message);
});

test("--commit takes a time, but not with a fixed plan", () => {
  expect(parseRun(["--commit", "2ms"]).commitMs).toBe(2);
  expect(() => parseRun(["--commit", "2"])).toThrow("--commit takes one time from 0.1ms to 100ms");
  expect(() => parseRun(["--commit", "2ms", "--gate"])).toThrow("--gate and --commit cannot");
  expect(() => parseRun(["--commit", "2ms", "--publish"])).toThrow("remove --commit");
});
