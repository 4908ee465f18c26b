import type { RowWrite } from "../store.ts";
import { ROW_FORMAT, replay } from "./row-format.ts";

/** The columns of a row, for a store that computes updates on the client. Times are microseconds since the epoch. */
export interface StoredRow {
  readonly format: number;
  readonly stamp: number;
  readonly freeAt: number;
  readonly body: string;
}

/** The state of a row after its last note. */
export interface RowSummary {
  /** Text that can replace the body, provided that another note follows it. */
  readonly snapshot: string;
  /** The latest expiry of a holder, waiter or tombstone in microseconds, or 0 if there is none. */
  readonly keepUntilUs: number;
  /** The holders, oldest first. `untilUs` includes the padding of a `TimeBound`. */
  readonly holders: readonly {
    readonly token: number;
    readonly untilUs: number;
    readonly description: string | undefined;
  }[];
}

const MISSING_ROW: StoredRow = { format: ROW_FORMAT, stamp: 0, freeAt: 0, body: "" };

/** Computes the update that {@link RowWrite} specifies. `row` is undefined if it does not exist. */
export function applyWrite(row: StoredRow | undefined, write: RowWrite, nowUs: number): StoredRow {
  const before = row ?? MISSING_ROW;
  if (before.format !== ROW_FORMAT) return before;
  const stamp = Math.max(before.stamp + write.steps, nowUs);
  const kept = before.freeAt <= stamp ? "" : compacted(before.body, write);
  const keepUntilUs = before.body.endsWith(write.seenMark) ? write.keepUntilUs : before.freeAt;
  return {
    format: ROW_FORMAT,
    stamp,
    freeAt: Math.max(keepUntilUs, stamp + write.lifeUs),
    body: `${kept}${write.note}${stamp};`,
  };
}

function compacted(body: string, { seenMark, snapshot }: RowWrite): string {
  const at = body.indexOf(seenMark);
  return at < 0 ? body : snapshot + body.slice(at + seenMark.length);
}

/**
 * Replays a body, for a store that compacts rows itself or shows holders to other tools.
 *
 * @throws `SyntaxError` or `TypeError` if the body is malformed.
 */
export function summarizeBody(body: string): RowSummary {
  const { state } = replay(body).view;
  const entries = [...state.holders, ...state.waiters, ...state.tombstones];
  return {
    snapshot: JSON.stringify(state),
    keepUntilUs: entries.reduce((latest, { until }) => Math.max(latest, until), 0),
    holders: state.holders.map(({ token, until, text }) => ({
      token,
      untilUs: until,
      description: text,
    })),
  };
}
