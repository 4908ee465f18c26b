import type { InjectedFault } from "../run/fault-injector.ts";

/** The totals for one fault id. */
export interface FaultRow {
  readonly id: string;
  readonly count: number;
  /** Total duration. */
  readonly seconds: number;
}

const MS_PER_SECOND = 1_000;

/** Groups the injected faults by id, most frequent first. */
export function faultRows(faults: readonly InjectedFault[]): readonly FaultRow[] {
  const rows = new Map<string, { id: string; count: number; seconds: number }>();
  for (const { id, startMs, endMs } of faults) {
    const row = rows.get(id) ?? { id, count: 0, seconds: 0 };
    row.count += 1;
    row.seconds += (endMs - startMs) / MS_PER_SECOND;
    rows.set(id, row);
  }
  return [...rows.values()].sort(
    (one, other) => other.count - one.count || one.id.localeCompare(other.id),
  );
}
