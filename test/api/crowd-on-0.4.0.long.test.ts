import { expect, test } from "vitest";
import { runCrowd } from "./crowd/crowd.ts";
import { memoryFixture, usePackage } from "./subject.ts";

/** Shows that the crowd can fail. The run ends at the first violation, normally within seconds. */
const DURATION_MS = 60_000;

const subject = usePackage("0.4.0")(memoryFixture);

test("a crowd finds that 0.4.0 hands off an adopted lease", async () => {
  const run = runCrowd(subject, memoryFixture, { seed: 1, durationMs: DURATION_MS });
  await expect(run).rejects.toThrow(
    /^adoption: .* after its lock was released|not extended: it was adopted/,
  );
});
