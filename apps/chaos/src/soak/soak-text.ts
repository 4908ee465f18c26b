import { counted } from "@holdfast/command-line";
import { BYTES_PER_CYCLE_MAX, type Slope } from "./slope.ts";
import { isClean, type SoakResult } from "./soak-result.ts";

const MEBIBYTE = 2 ** 20;

/** Formats the result of a soak for a terminal. */
export function soakText(result: SoakResult): string {
  const { backend, cycles, seconds, callers, leftovers, faults } = result;
  const rate = seconds > 0 ? Math.round(cycles / seconds) : 0;
  const failed = Object.entries(faults).map(([code, count]) => `${count} × ${code}`);
  return [
    `${backend}: ${counted(cycles, "cycle")} of ${counted(callers, "caller")} in ${seconds.toFixed(1)} s, ${whole(rate)} per second`,
    `  ${whole(result.serverCycles)} granted by the backend, ${whole(result.localCycles)} handed off locally`,
    `  ${counted(result.withdrawn, "wait")} cancelled, ${counted(result.renewals, "renewal")}${failed.length > 0 ? `; failed: ${failed.join(", ")}` : ""}`,
    `  ${slopeText(result.slope)}`,
    `  ${memoryText(result)}`,
    ...(leftovers.length === 0 ? ["  no leftovers"] : ["  leftovers:"]),
    ...leftovers.map((what) => `    ${what}`),
    `${isClean(result) ? "clean" : "NOT CLEAN"}${result.isInterrupted ? ", ended early" : ""}`,
  ].join("\n");
}

function slopeText({ leastSquares, median, resolution, verdict }: Slope): string {
  const fits = `${leastSquares.toFixed(3)} bytes per cycle (least squares), ${median.toFixed(3)} (median)`;
  switch (verdict) {
    case "flat":
      return `memory: ${fits}; below ${BYTES_PER_CYCLE_MAX}`;
    case "leaks":
      return `memory GROWS: ${fits}`;
    case "too-short":
      return `memory: ${fits}; too few cycles to detect growth below ${resolution.toFixed(1)}`;
  }
}

function memoryText({ samples }: SoakResult): string {
  const first = samples[0];
  const last = samples.at(-1);
  if (first === undefined || last === undefined) return "memory was never measured";
  const [from, to] = [first, last].map(
    ({ heapBytes, externalBytes }) => `${((heapBytes + externalBytes) / MEBIBYTE).toFixed(2)} MiB`,
  );
  return `${from} after ${counted(first.cycles, "cycle")}, ${to} after ${whole(last.cycles)}`;
}

function whole(count: number): string {
  return count.toLocaleString("en");
}
