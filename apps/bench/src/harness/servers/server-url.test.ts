import { UsageError } from "@holdfast/command-line";
import { expect, test } from "vitest";
import { readServerUrls } from "./server-url.ts";

test("each --url is one server, shown without its password and its path", () => {
  expect(readServerUrls(["redis://u:pw@one:6379/3", "rediss://two:6380?password=pw"])).toEqual([
    { backend: "redis", url: "redis://u:pw@one:6379/3", shown: "redis://one:6379" },
    { backend: "redis", url: "rediss://two:6380?password=pw", shown: "rediss://two:6380" },
  ]);
  expect(readServerUrls("redis://one")).toHaveLength(1);
  expect(readServerUrls(undefined)).toEqual([]);
});

test.each([
  ["etcd://a,b,c", ["http://a:2379"]],
  ["etcds://[::1]:12379", ["https://[::1]:12379"]],
  ["redlock://u:p,w@a:1,b/2", ["redis://u:p,w@a:1/2", "redis://u:p,w@b/2"]],
  [
    ["redis://b", "redlock://a,b,c"],
    ["redis://b", "redis://a", "redis://c"],
  ],
  ["REDISS://u:Pw@a", ["rediss://u:Pw@a"]],
  ["postgres://a?sslaccept=strict&sslcert=c", ["postgres://a?sslaccept=strict&sslcert=c"]],
  [
    "postgres://a/db?sslmode=require&channel_binding=require",
    ["postgres://a/db?sslmode=require&channel_binding=require"],
  ],
])("the drivers receive %j as %j", (input, urls) => {
  expect(readServerUrls(input).map(({ url }) => url)).toEqual(urls);
});

test.each([
  ["etcd://u:secret@a,b", /takes no credentials for etcd/],
  ["redlock://u:secret@a,b,c?prefix=x", /without options; remove them from URL 1/],
  ["redis://:secret@a?ssl=true", /would ignore the TLS parameter of URL 1/],
  ["postgres://u:secret@a/db?sslaccept=strict", /would ignore the TLS parameter of URL 1/],
  ["postgres://a?sslmode=&channel_binding=require", /would ignore the TLS parameter/],
  ["postgres://a?sslMode=no-verify", /would ignore the TLS parameter/],
  ["postgres://a?sslmode=disable&ssl=true", /would ignore the TLS parameter/],
  ["redis://a?db=0?ssl=true", /would ignore the TLS parameter/],
  [true, /--url takes redis:\/\/host:port, .*; value 1 is not a URL/],
  ["secret", /value 1 is not a URL/],
  [["redis://one", "mongo://u:secret@two"], /URL 2 begins with mongo:\/\//],
  ["redis://", /URL 1 begins with redis:\/\//],
  ["http://u:secret@etcd:2379", /takes no credentials for etcd; remove them from URL 1/],
  ["redis://u:sec%ret-secret@one", /URL 1 contain an invalid escape; write % as %25/],
  [["redis://u:secret@one:1", "redis://v:secret@one:1"], /names redis:\/\/one:1 twice/],
])("%j is rejected without echoing the credentials", (input, message) => {
  expect(() => readServerUrls(input)).toThrow(UsageError);
  expect(() => readServerUrls(input)).toThrow(message);
  expect(() => readServerUrls(input)).not.toThrow(/secret/);
});
