import { type ExecFileException, execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { describe, expect, test } from "vitest";
import { BROKEN_CASES } from "../src/models/broken-cases.ts";
import { SOUND_CASES } from "../src/models/sound-cases.ts";

const MAIN = fileURLToPath(new URL("../dist/main.js", import.meta.url));
/** Allows for a busy machine. */
const TIMEOUT_MS = 300_000;

/** Runs the built command, because the models are several times slower inside the test runner. */
function models(...words: string[]): Promise<{ code: number; stdout: string; stderr: string }> {
  return new Promise((resolve) => {
    const done = (error: ExecFileException | null, stdout: string, stderr: string): void =>
      resolve({ code: Number(error?.code ?? 0), stdout, stderr });
    execFile(process.execPath, [MAIN, "models", ...words], done);
  });
}

describe("a model case", () => {
  test.each(["no-write-back", "guard-below-clocks"])(
    "is printed step by step: %s",
    async (id) => {
      const { code, stdout } = await models(id);
      expect(code).toBe(0);
      const [, , ...steps] = stdout.trimEnd().split("\n");
      expect(steps.length).toBeGreaterThan(5);
      expect(steps.at(-1)).toMatch(/^Violated: /);
    },
    TIMEOUT_MS,
  );

  test.each([["no-such-case"], ["--depe"]])(
    "is rejected if it does not exist: %s",
    async (word) => {
      const { code, stderr } = await models(word);
      expect(code).toBe(64);
      expect(stderr).toContain(word.replace("--", ""));
    },
  );

  test("is listed by the help", async () => {
    const { code, stdout } = await models("--help");
    expect(code).toBe(0);
    for (const { id } of [...SOUND_CASES, ...BROKEN_CASES]) expect(stdout).toContain(id);
  });
});
