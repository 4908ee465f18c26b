import { afterAll, beforeEach, describe, test } from "vitest";
import { runConformance } from "../src/index.ts";
import { fileHarness } from "./file-harness.ts";

beforeEach(({ task, skip }) => {
  const sendsSignals = /process-(?:paused|terminated)-holder/.test(task.name);
  skip(sendsSignals && process.platform === "win32", "needs POSIX signals");
});

await runConformance({
  concurrency: 5,
  harness: fileHarness(),
  runner: { describe, test, after: afterAll },
  print: () => {},
});
