// This file is JavaScript, so that an older Node.js can report why it skips the suite.
import { isBuiltin } from "node:module";
import { after, describe, test } from "node:test";
import { runConformance } from "holdfast/conformance";

if (isBuiltin("node:sqlite") && process.features.typescript) {
  const { createHarness } = await import("./harness.mts");
  await runConformance({ harness: createHarness(), runner: { describe, test, after } });
} else {
  test("conformance: sqlite", {
    skip: "needs Node.js 22.18 or later, for node:sqlite and TypeScript",
  });
}
