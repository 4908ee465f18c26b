import { defineConfig } from "vitest/config";
import { BaseSequencer, type TestSpecification } from "vitest/node";

/** These files take longer than all others combined. They run last, when most mutants have already been killed. */
const SLOW = ["local-queue", "memory", "quorum-hung-majority", "quorum-property"];
const isQuick = process.env["HOLDFAST_MUTATION"] === "quick";

/** Unit tests first. The first test that fails ends the run of a mutant. */
class QuickFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return files.toSorted((a, b) => rank(a) - rank(b));
  }
}

function rank({ moduleId }: TestSpecification): number {
  if (SLOW.some((name) => moduleId.endsWith(`/${name}.test.ts`))) return 2;
  return moduleId.includes("/src/") ? 0 : 1;
}

/** The tests that Stryker runs for each mutant. All of them use a manual clock. */
export default defineConfig({
  test: {
    include: ["src/**/*.test.ts", "test/**/*.test.ts"],
    exclude: [
      // This test only reads files; it executes no core code.
      "test/quorum-faults.test.ts",
      ...(isQuick ? SLOW.map((name) => `test/${name}.test.ts`) : []),
    ],
    /** Each run has its own thread, so test files can share loaded modules. */
    isolate: false,
    sequence: { sequencer: QuickFirst },
    runner: "test/mutation-runner.ts",
    /** The mutation runner detects hung tests itself. */
    testTimeout: 0,
    hookTimeout: 60_000,
    teardownTimeout: 2_000,
  },
});
