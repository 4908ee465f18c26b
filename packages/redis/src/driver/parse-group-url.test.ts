import { describe, expect, test } from "vitest";
import { parseGroupUrl } from "./parse-group-url.ts";

describe("a URL with several servers", () => {
  test("a cluster URL applies the credentials to each node", () => {
    const group = parseGroupUrl("redis+cluster://me:p%40ss@a,b:7000,[::1]:7001");
    expect(group?.kind).toBe("cluster");
    expect(group?.seeds.map(({ host, port }) => [host, port])).toEqual([
      ["a", 6379],
      ["b", 7000],
      ["::1", 7001],
    ]);
    for (const seed of group?.seeds ?? []) {
      expect(seed).toMatchObject({ username: "me", password: "p@ss", isTls: false, database: 0 });
    }
  });

  test("sentinels have separate credentials, and the database applies to the master", () => {
    const url = "rediss+sentinel://:secret@a,b:7000/my%20master/3?sentinelPassword=an%40other";
    const group = parseGroupUrl(url);
    expect(group).toMatchObject({
      kind: "sentinel",
      masterName: "my master",
      node: { password: "secret", database: 3, isTls: true },
    });
    expect(group?.seeds).toMatchObject([
      { host: "a", port: 26_379, username: undefined, password: "an@other", isTls: true },
      { host: "b", port: 7000, password: "an@other" },
    ]);
  });

  test("a sentinel password keeps its base64 padding", () => {
    const group = parseGroupUrl("redis+sentinel://a/b?sentinelUser=me&sentinelPassword=Zm9v==");
    expect(group?.seeds).toMatchObject([{ username: "me", password: "Zm9v==" }]);
    expect(group?.node).toMatchObject({ username: undefined, password: undefined });
  });

  test("is distinguished from a single-server URL", () => {
    for (const url of ["redis://a", "rediss://a/1", "redis+unix:///a"]) {
      expect(parseGroupUrl(url)).toBeUndefined();
    }
  });

  test.each([
    ["redis+cluster://a/3", /only database 0/],
    ["redis+cluster://a?x=1", /query/],
    ["redis+cluster://a,b c", /url/],
    ["redis+sentinel://a,b", /master name/],
    ["redis+sentinel://a/b/c", /database/],
    ["redis+sentinel://a/b/1/2", /master name/],
    ["redis+sentinel://a/%/1", /percent-encoded/],
    ["redis+sentinel://a/b?sentinelPassword=x+y", /sentinelPassword .*%2B/],
    ["redis+sentinel://a/b?sentinelPassword=%", /percent-encoded/],
    ["redis+sentinel://a/b?sentinelUser=x&sentinelUser=y", /only once/],
    ["redis+sentinel://a/b?sentinelPassword=x#y", /fragment is not allowed/],
    ["redis+sentinel://a/b?sentinelpassword=canary", /query/],
  ])("%s is refused, and its secrets are not quoted", (url, words) => {
    expect(() => parseGroupUrl(url)).toThrow(words);
    const secret = url.replace("://", "://user:canary@");
    expect(() => parseGroupUrl(secret)).toThrow(/^(?!.*canary)/);
  });
});
