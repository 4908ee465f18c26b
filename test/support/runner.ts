import {
  type RunnerTask,
  type RunnerTestCase,
  type RunnerTestSuite,
  TestRunner,
  type TestTryOptions,
} from "vitest";
import { relativePath, rootFolder } from "../../scripts/workspace.mjs";
import { isQuickFile } from "./quick-files.ts";
import { Repetition } from "./repetition.ts";
import type { PausedTry } from "./run-summary.ts";

declare module "vitest" {
  interface TaskMeta {
    /** Why a test, or the tests of a suite, did not run. */
    notRun?: string;
    /** The failed tries after which a test was repeated. */
    pausedTries?: readonly PausedTry[];
  }

  interface ProvidedContext {
    /** False in `test:ci`, `test:long` and `test:all`, which repeat no test. */
    repeatsAfterPause?: boolean;
  }
}

/** The prefix of the error that `@holdfast/test-servers` throws for a missing server or browser. */
const NO_SERVER = /^NO (?<kind>[A-Z]+(?: SERVER)?):/;

/**
 * Marks tests that need an unavailable server as "not run" instead of failed. The reporter lists them. With `CI=true`,
 * a missing server stops the run before any test starts. In `npm test`, repeats a test that failed during a pause.
 */
export default class Runner extends TestRunner {
  readonly #repetitions = new WeakMap<RunnerTask, Repetition>();

  /** Handles a file that tried to start a server at import time. */
  override async onBeforeRunSuite(suite: RunnerTestSuite): Promise<void> {
    const kind = missingServer(suite);
    if (kind !== undefined) {
      suite.mode = "skip";
      markNotRun(suite, kind);
    }
    await super.onBeforeRunSuite(suite);
  }

  override async onAfterRunSuite(suite: RunnerTestSuite): Promise<void> {
    const kind = missingServer(suite);
    if (kind !== undefined) markNotRun(suite, kind);
    await super.onAfterRunSuite(suite);
  }

  override async onBeforeRunTask(test: RunnerTestCase): Promise<void> {
    const isQuick = isQuickFile(relativePath(rootFolder, test.file.filepath));
    if (isQuick && this.injectValue("repeatsAfterPause") === true) {
      this.#repetitions.set(test, new Repetition(test));
    }
    await super.onBeforeRunTask(test);
  }

  override onBeforeTryTask(test: RunnerTask, options: TestTryOptions): void {
    this.#repetitions.get(test)?.startTry();
    super.onBeforeTryTask(test, options);
  }

  /** Vitest does not call `onAfterRunTask` for a test that skips itself, so a try must end here. */
  override async onAfterRetryTask(test: RunnerTestCase, options: TestTryOptions): Promise<void> {
    this.#repetitions.get(test)?.endTry();
    await super.onAfterRetryTask(test, options);
  }

  override onAfterRunTask(test: RunnerTestCase): void {
    const kind = missingServer(test);
    if (kind !== undefined) markNotRun(test, kind);
    super.onAfterRunTask(test);
  }
}

/** Checks only the first error. Later errors come from cleaning up resources that were never started. */
function missingServer(task: RunnerTask): string | undefined {
  const first = task.result?.errors?.[0]?.message ?? "";
  return NO_SERVER.exec(first)?.groups?.["kind"]?.toLowerCase();
}

function markNotRun(task: RunnerTask, kind: string): void {
  const note = `not run: no ${kind}`;
  // Vitest sets `note` on skipped results, but its types omit the field.
  task.result = Object.assign({ state: "skip" } as const, { note });
  // The tests of a suite whose hook failed were already reported without a note, so the reporter reads it here.
  task.meta.notRun = note;
}
