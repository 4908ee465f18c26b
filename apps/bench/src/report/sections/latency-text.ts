import { formatNumber } from "../../harness/figures/format-number.ts";
import type { RunRecord } from "../../harness/run-record.ts";
import { isSameDelay } from "./commit-text.ts";

type Run = Pick<RunRecord, "latency">;

/** The latency that a run really added. */
export function latencyText({ latency }: Run): string {
  return latency === undefined ? "none" : formatNumber(latency.measuredMs, "ms");
}

/** A variant's title is a key, so it has the requested latency. This puts the measured one in its label. */
export function withMeasuredLatency(label: string, run: Run): string {
  return run.latency ? label.replace(/[\d.]+ ms(?= latency$)/, latencyText(run)) : label;
}

export function latencyLines(run: Run): readonly string[] {
  if (run.latency === undefined) return [];
  return [
    `With a latency of ${run.latency.requestedMs} ms, a relay added a measured ${latencyText(run)} to each round trip.`,
  ];
}

export function latencyWarnings(run: Run): readonly string[] {
  const { latency } = run;
  if (latency === undefined || isSameDelay(latency.requestedMs, latency.measuredMs)) return [];
  return [
    `The relay added ${latencyText(run)} to each round trip instead of ${latency.requestedMs} ms, because the machine was busy or cannot time so short a delay.`,
  ];
}
