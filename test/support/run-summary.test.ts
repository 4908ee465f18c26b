import { describe, expect, test } from "vitest";
import { notRunLine, summarize, type TestOutcome } from "./run-summary.ts";

function ended(state: TestOutcome["state"], titles: readonly string[], note?: string): TestOutcome {
  return { file: "a.test.ts", titles, state, note };
}

describe("the summary of a run", () => {
  test("counts each state, and failures outside of tests as failures", () => {
    const summary = summarize(
      [ended("passed", ["a"]), ended("failed", ["b"]), ended("skipped", ["c"], "why")],
      2,
    );
    expect(summary).toMatchObject({ passedCount: 1, failedCount: 3, skippedCount: 1 });
  });

  test("counts conformance cases per provider", () => {
    const { conformance } = summarize(
      [
        ended("passed", ["conformance: memory", "G-01: a"]),
        ended("failed", ["conformance: memory", "G-02: b"]),
        ended("skipped", ["conformance: redis", "G-03: c (skipped: no queue)"]),
      ],
      0,
    );
    expect(conformance).toEqual([
      { provider: "memory", ranCount: 2, failedCount: 1, skippedCount: 0 },
      { provider: "redis", ranCount: 0, failedCount: 0, skippedCount: 1 },
    ]);
  });

  test("lists each check that a passing test has excused", () => {
    const excused = ["an idle holder lost its lease", "a busy holder lost its lease"];
    const test = { ...ended("passed", ["partial failures", "etcd: a frozen leader"]), excused };
    expect(summarize([test, ended("passed", ["a"])], 0).excused).toEqual([
      "etcd: a frozen leader: an idle holder lost its lease",
      "etcd: a frozen leader: a busy holder lost its lease",
    ]);
  });

  test.each([
    ["docker", "Start Docker."],
    ["chromium", "Install chromium."],
    ["etcd server", "Start Docker or install the servers (see tools/test-servers/README.md)."],
  ])("advises only on what is missing: %s", (missing, remedy) => {
    const tests = ["a", "b"].map((title) => ended("skipped", [title], `not run: no ${missing}`));
    expect(notRunLine(tests)).toBe(`NOT RUN, no ${missing}: 2 tests. ${remedy}`);
  });

  test("distinguishes tests that lack a server from explained and unexplained skips", () => {
    const noServer = ended("skipped", ["redis (not run: no redis server)", "a"]);
    const noServerNote = ended("skipped", ["b"], "not run: no redis server");
    const declared = ended("skipped", ["c (skipped: no fencing)"]);
    const stray = ended("skipped", ["d"]);
    const summary = summarize([noServer, noServerNote, declared, stray], 0);
    expect(summary.notRun).toEqual([noServer, noServerNote]);
    expect(summary.unexplained).toEqual([stray]);
  });
});
