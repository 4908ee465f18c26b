import { execFile } from "node:child_process";
import path from "node:path";
import { promisify } from "node:util";
import { expect, test } from "vitest";
import { rootFolder } from "../../scripts/workspace.mjs";

test("--help uses the existing build instead of rebuilding", async () => {
  const door = path.join(rootFolder, "scripts", "run.mjs");
  const { stdout, stderr } = await promisify(execFile)(process.execPath, [door, "bench", "--help"]);
  expect(stdout).toContain("Usage: npm run bench");
  expect(stderr).not.toContain("building");
});
