import { expect, test } from "vitest";
import { nearestWord } from "./nearest-word.ts";

const KNOWN = ["url", "prefix", "ttlMs", "waitMs", "pooling", "connection", "connectTimeoutMs"];

test.each([
  ["prefx", "prefix"],
  ["keyPrefix", "prefix"],
  ["ttl", "ttlMs"],
  ["watiMs", "waitMs"],
  ["URL", "url"],
  ["connectionTimeout", "connectTimeoutMs"],
])("%s is a near spelling of %s", (word, nearest) => {
  expect(nearestWord(word, KNOWN)).toBe(nearest);
});

test.each(["pool", "connectionString", "db"])("%s is not a near spelling of any option", (word) => {
  expect(nearestWord(word, KNOWN)).toBeUndefined();
});
