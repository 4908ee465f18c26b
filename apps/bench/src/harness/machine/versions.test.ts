import { fixtures } from "@holdfast/backends";
import { expect, test } from "vitest";
import { describeVersions, versionKeyOf } from "./versions.ts";

test("no server's version replaces the version of Node.js", () => {
  const keys = fixtures.flatMap(({ programs }) => programs.map(versionKeyOf));
  const servers = Object.fromEntries(keys.map((key) => [key, "0.0.0"]));
  expect(describeVersions(servers, [])["node"]).toBe(process.versions.node);
});
