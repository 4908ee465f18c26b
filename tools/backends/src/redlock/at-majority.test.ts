import { expect, test } from "vitest";
import { atMajority } from "./at-majority.ts";

const never = new Promise<string>(() => {});
const yes = Promise.resolve("OK");
const no = Promise.resolve(null);
const fault = Promise.reject(new Error("unreachable"));
// Prevents an unhandled rejection while the tests are being collected.
fault.catch(() => {});

test.each([
  ["three of five succeed without waiting for the other two", [never, yes, yes, never, yes], true],
  ["two of three succeed despite an error", [yes, fault, yes], true],
  ["three refusals or errors out of five fail without waiting", [no, never, fault, yes, no], false],
  ["two of four are not a majority", [yes, yes, no, no], false],
])("%s", async (_what, replies, answer) => {
  expect(await atMajority(replies, "OK")).toBe(answer);
});
