import type { TestModule, TestSpecification } from "vitest/node";
import { DefaultReporter } from "vitest/node";

/** The number of progress lines in a run, unless a terminal shows the progress in place. */
const PROGRESS_LINE_COUNT = 20;

/** Vitest's default reporter, with a few lines of progress instead of a line for each passing file and slow test. */
export class ProgressReporter extends DefaultReporter {
  #fileCount = 0;
  #endedCount = 0;

  override onTestRunStart(files: readonly TestSpecification[]): void {
    super.onTestRunStart(files);
    this.#fileCount = files.length;
    this.#endedCount = 0;
  }

  protected override printTestModule(file: TestModule): void {
    if (file.state() === "failed" || this.#fileCount === 1) super.printTestModule(file);
  }

  override onTestModuleEnd(file: TestModule): void {
    super.onTestModuleEnd(file);
    this.#endedCount += 1;
    const filesPerLine = Math.ceil(this.#fileCount / PROGRESS_LINE_COUNT);
    if (this.isTTY || this.#endedCount % filesPerLine !== 0) return;
    const seconds = Math.round((performance.now() - this.start) / 1_000);
    this.log(`${this.#endedCount} of ${this.#fileCount} files ended after ${seconds} s`);
  }
}
