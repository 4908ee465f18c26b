import type { RunResult } from "../run/run-result.ts";

type Repeated = "backend" | "subject" | "seed" | "plannedMinutes" | "processCount" | "askedFaults";

/** Returns the command that injects the same sequence of faults. */
export function repeatCommand(result: Pick<RunResult, Repeated>): string {
  const { backend, subject, seed, plannedMinutes, processCount, askedFaults } = result;
  const flags = [
    ["backend", backend],
    ...(subject === "holdfast" ? [] : [["peer", subject]]),
    ...(askedFaults === undefined ? [] : [["faults", askedFaults.join(",")]]),
    ["processes", processCount],
    ["seed", seed],
    ["minutes", plannedMinutes],
  ];
  return `npm run chaos -- ${flags.map(([flag, value]) => `--${flag} ${value}`).join(" ")}`;
}
