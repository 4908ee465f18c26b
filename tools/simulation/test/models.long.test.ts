import { type ExecFileException, execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { BROKEN_CASES } from "../src/models/broken-cases.ts";
import { INVARIANTS } from "../src/models/invariants.ts";
import { SOUND_CASES } from "../src/models/sound-cases.ts";

const MAIN = fileURLToPath(new URL("../dist/main.js", import.meta.url));
/** The run takes about 30 s on an idle core. */
const TIMEOUT_MS = 300_000;

/** Runs the built command, because the models are several times slower inside the test runner. */
function models(...words: string[]): Promise<{ code: number; stdout: string; stderr: string }> {
  return new Promise((resolve) => {
    const done = (error: ExecFileException | null, stdout: string, stderr: string): void =>
      resolve({ code: Number(error?.code ?? 0), stdout, stderr });
    execFile(process.execPath, [MAIN, "models", ...words], done);
  });
}

/** Splits the body of a Markdown table into rows of cells. */
function rowsOf(table: string): string[][] {
  const [, , ...rows] = table.split("\n");
  return rows.map((row) =>
    row
      .split("|")
      .map((cell) => cell.trim())
      .slice(1, -1),
  );
}

test(
  "the quorum models have no violation, and each broken variant has one",
  async () => {
    const { code, stdout } = await models();
    const [sound = "", broken = ""] = stdout.trimEnd().split("\n\n");
    expect(code).toBe(0);

    const soundRows = rowsOf(sound);
    expect(soundRows.map(([id]) => id)).toEqual(SOUND_CASES.map(({ id }) => `\`${id}\``));
    for (const row of soundRows) expect(row.at(-1)).toBe("no violation");
    const stateCounts = soundRows.map((row) => Number(row[2]?.replaceAll(",", "")));
    expect(Math.max(...stateCounts)).toBeGreaterThanOrEqual(1_000_000);

    const brokenRows = rowsOf(broken);
    expect(brokenRows.map(([id]) => id)).toEqual(BROKEN_CASES.map(({ id }) => `\`${id}\``));
    for (const row of brokenRows) expect(Object.values(INVARIANTS)).toContain(row[3]);
  },
  TIMEOUT_MS,
);
