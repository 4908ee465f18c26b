import { execFile } from "node:child_process";
import { mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { promisify } from "node:util";
import { beforeAll, describe, expect, test } from "vitest";
import { rootFolder } from "../../scripts/workspace.mjs";
import { isQuickFile } from "./quick-files.ts";
import type { RunSummary } from "./run-summary.ts";

interface Run extends RunSummary {
  readonly output: string;
}

const pathOf = (file: string) => JSON.stringify(path.join(rootFolder, file));

/** Runs the scenes under this file name, with the repository's configuration. */
async function runScenes(file: string, { env = {}, title = "" } = {}): Promise<Run> {
  const folder = realpathSync(mkdtempSync(path.join(tmpdir(), "holdfast-repetition-")));
  const summaryFile = path.join(folder, "summary.json");
  writeFileSync(path.join(folder, file), `import ${pathOf("test/support/repetition-scenes.ts")};`);
  writeFileSync(
    path.join(folder, "vitest.config.mts"),
    `import config from ${pathOf("vitest.config.ts")};
    export default { test: { ...config.test, projects: undefined } };`,
  );
  const tier = { HOLDFAST_LONG_TESTS: "", HOLDFAST_EVERY_BACKEND: "", ...env };
  const vitest = path.join(rootFolder, "node_modules", "vitest", "vitest.mjs");
  const args = [vitest, "run", "--root", folder, "--configLoader", "runner", "-t", title];
  try {
    const { stdout } = await promisify(execFile)(process.execPath, args, {
      env: { ...process.env, ...tier, HOLDFAST_SUMMARY_FILE: summaryFile },
    }).catch((error: { stdout: string }) => error);
    return { ...JSON.parse(readFileSync(summaryFile, "utf8")), output: stdout };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function resultOf({ failed, repeated }: Run, title: string) {
  const [failure, repetition] = [failed, repeated].map((tests) =>
    tests.find(({ titles }) => titles.at(-1) === title),
  );
  return { isFailed: failure !== undefined, repeatCount: repetition?.pausedTries?.length ?? 0 };
}

describe("in a file of npm test", () => {
  let run: Run;
  beforeAll(async () => {
    run = await runScenes("scenes.quick.test.ts");
  });

  test.each([
    "one pause",
    "a pause in beforeEach",
    "a pause that outlasts a grant",
    "a pause that outlasts a lease",
  ])("a failure during %s is repeated", (title) => {
    expect(resultOf(run, title)).toEqual({ isFailed: false, repeatCount: 1 });
  });

  test("a test is repeated at most twice", () => {
    expect(resultOf(run, "three pauses")).toEqual({ isFailed: true, repeatCount: 2 });
  });

  test.each([
    ["no pause", 0],
    ["a pause before the test", 0],
    ["a pause in the first try only", 1],
  ])("a failure with %s stays a failure", (title, repeatCount) => {
    expect(resultOf(run, title)).toEqual({ isFailed: true, repeatCount });
  });

  test.each([
    "an overlap",
    "an overlap before another error",
    "a double grant in a race",
    "a double grant to a second client",
    "a second lease",
    "a falling token",
    "a falling token in a case",
  ])("%s stays a failure despite a pause", (title) => {
    expect(resultOf(run, title)).toEqual({ isFailed: true, repeatCount: 0 });
  });

  test("the summary names each repeated test, its first error and the pause", () => {
    expect(run.output).toContain("REPEATED: 6 tests");
    const pattern = /: one pause: passed\n +try 1, paused for (\d+) ms: the lease expired\n/;
    expect(Number(pattern.exec(run.output)?.[1])).toBeGreaterThanOrEqual(500);
    expect(run).toMatchObject({ passedCount: 5, failedCount: 11 });
  });
});

test.each([
  { where: "in another file", file: "scenes.test.ts", env: {} },
  { where: "in test:all", file: "scenes.quick.test.ts", env: { HOLDFAST_LONG_TESTS: "1" } },
])("a failure during a pause stays a failure $where", async ({ file, env }) => {
  const run = await runScenes(file, { env, title: "one pause" });
  expect(resultOf(run, "one pause")).toEqual({ isFailed: true, repeatCount: 0 });
});

test.each([
  ["packages/redis/src/queue/inbox.test.ts", true],
  ["packages/core/test/waiting/local-queue.test.ts", true],
  ["test/api/lock-types.quick.test.ts", true],
  ["packages/core/test/file/processes.long.test.ts", false],
  ["packages/redis/test/sentinel.test.ts", false],
  ["tools/history/src/hold.test.ts", false],
])("%s is a file of npm test: %s", (file, isQuick) => {
  expect(isQuickFile(file)).toBe(isQuick);
});
