import { counted } from "@holdfast/command-line";
import type { Quantiles, RunResult } from "../run/run-result.ts";

/** Summarizes a run in one line. */
export function headline({
  subject,
  backend,
  seed,
  minutes,
  faults,
  isComplete,
}: RunResult): string {
  const ended = isComplete ? "" : ", ended early";
  return `${subject} on ${backend}, seed ${seed}: ${minutes.toFixed(1)} minutes and ${counted(faults.length, "fault")}${ended}`;
}

/** Returns the statistics of a run as label-value pairs. */
export function figuresOf(
  result: RunResult,
): readonly (readonly [label: string, figure: string])[] {
  const {
    counts,
    writes,
    calmSeconds,
    handOffMs,
    crashHandOffMs,
    checkSeconds,
    processCount,
    names,
    ttlsMs,
    isFenced,
  } = result;
  const sum = (of: (tally: (typeof writes)[number]) => number): number =>
    writes.reduce((total, tally) => total + of(tally), 0);
  const fence = isFenced
    ? `${number(sum(({ refused }) => refused))} rejected by fencing`
    : "no tokens";
  const written = `${number(sum(({ accepted }) => accepted))} accepted, ${fence}, ${number(sum(({ lost }) => lost))} lost`;
  return [
    [
      "workers",
      `${processCount} at a time, ${number(counts.processes)} in total, on ${counted(names.length, "name")}, with TTLs of ${ttlsMs.map(number).join(", ")} ms`,
    ],
    [
      "locks",
      `${number(counts.cycles)} granted, ${number(counts.shared)} of them shared, ${number(counts.inSets)} in sets, ${number(counts.owned)} owned, ${number(counts.refused)} refused, ${number(counts.unknown)} unknown, ${counted(counts.renewals, "renewal")}, ${counted(counts.losses, "loss", "losses")} reported`,
    ],
    ["writes", written],
    [
      "calm periods",
      `${calmSeconds.toFixed(1)} s without faults, in which time limits were checked`,
    ],
    ["hand-offs in calm periods", quantiles(handOffMs)],
    ["crash recoveries in calm periods", quantiles(crashHandOffMs)],
    ["peak footprint on one server", footprintText(result)],
    ["checked", `${counted(counts.events, "event")} in ${checkSeconds.toFixed(1)} s`],
  ];
}

function footprintText({ footprint }: RunResult): string {
  if (footprint === undefined) return "not measured";
  const { connections, requests, sampleCount } = footprint;
  return `${counted(connections, "connection")} and ${counted(requests, "request")}, in ${counted(sampleCount, "sample")}`;
}

function quantiles(times: Quantiles | undefined): string {
  if (times === undefined) return "no samples";
  const { count, p50, p99, max } = times;
  return `${number(count)}, p50 ${p50.toFixed(1)} ms, p99 ${p99.toFixed(1)} ms, max ${max.toFixed(1)} ms`;
}

function number(value: number): string {
  return value.toLocaleString("en");
}
