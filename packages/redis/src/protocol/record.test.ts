import { expect, test } from "vitest";
import { CHECK_RUN, countingVariant } from "./guard-script.ts";
import * as exported from "./scripts.ts";

/** The commands that the wrapper watches, and those that can change neither a lock nor the counter. */
const WATCHED = ["SET", "PEXPIRE", "DEL", "PUBLISH", "TIME"];
const HARMLESS = /^(GET|MGET|EXISTS|PTTL|INFO|H(GET|SET|DEL)|Z(ADD|REM|RANGE|RANK|SCORE|CARD))$/;

const scripts = Object.entries({
  ...exported,
  CHECK_RUN,
  COUNTING: countingVariant(exported.RENEW),
}).flatMap(([name, one]) => (typeof one === "object" ? [[name, one.text] as const] : []));

test.each(scripts)("%s has no write that the record would miss", (_name, text) => {
  const calls = [...text.matchAll(/\b(?:redis\.p?|(?<![.\w]))call\(([^,)]*)/g)];
  expect(calls).not.toEqual([]);
  const commands = calls.map(([, first = ""]) => first.replaceAll("'", ""));
  expect(commands.filter((each) => !WATCHED.includes(each) && !HARMLESS.test(each))).toEqual([]);
  expect(text).not.toContain("_G");
});
