import { fixtures } from "@holdfast/backends";
import type { Fault } from "@holdfast/backends/chaos/fault";
import { columns } from "@holdfast/command-line";
import { faults } from "../faults.ts";
import { subjects } from "../subjects.ts";

export const helpText: string = `Injects faults into real processes and servers while they use locks, then checks the recorded
history for overlapping holders, lost writes and leaks.

Usage: npm run chaos -- [flags]

  --backend NAME   ${fixtures.map(({ id }) => id).join(", ")} (default: redis)
  --minutes m      duration (default: 1)
  --seed s         determines the sequence of faults, but not the timing (default: random)
  --peer ID        test another library (see --list), or a module that exports a subject
  --faults a,b     faults to inject (default: all that the guarantees cover; see --list)
  --processes n    worker processes, each with two clients of two callers (default: 4)
  --json FILE      also write the result as JSON
  --html FILE      also write a self-contained HTML report
  --history FOLDER save the history for npm run history (default: only after a violation)
  --list           list backends, libraries and faults
  --help           show this help

The run starts its own servers. Ctrl-C stops it and prints partial results.
Exit codes: 0 no violation; 1 violation; 64 invalid flags; 69 no server; 70 the run itself failed.
`;

/** The output of `--list`. */
export function listText(): string {
  const drawn = faults.filter(({ leftOut }) => leftOut === undefined);
  const excluded = faults.filter(({ leftOut }) => leftOut !== undefined);
  return [
    `Backends\n${columns(fixtures.map(({ id, title, chaos }) => [id, chaos?.about ?? title]))}`,
    `Libraries (--peer)\n${columns(subjects.map(({ id, about, backends }) => [id, `${about} (${backendList(backends)})`]))}`,
    `Faults\n${columns(drawn.map(faultLine))}`,
    ...(excluded.length === 0
      ? []
      : [`Faults that run only when --faults names them\n${columns(excluded.map(faultLine))}`]),
  ].join("\n");
}

function backendList(backends: readonly string[]): string {
  return backends.join(", ");
}

function faultLine({ id, about, leftOut }: Fault): readonly [string, string] {
  return [id, leftOut === undefined ? about : `${about}: ${leftOut}`];
}
