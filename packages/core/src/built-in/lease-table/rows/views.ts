import { faultError } from "../../../provider/fault.ts";
import { Ledger } from "../rules.ts";
import type { Row } from "../store.ts";
import { EMPTY_VIEW, type NoteEffects, ROW_FORMAT, replay, type View } from "./row-format.ts";

const VIEW_COUNT_MAX = 4_096;

/** A row as it was at `nowUs` on the server's clock. */
export interface Reading extends NoteEffects {
  readonly view: View;
  readonly ledger: Ledger;
  readonly nowUs: number;
  /** How far the server's clock is behind the row's stamp. */
  readonly clockLagUs: number;
}

/** The last seen state of recently used rows. It lets writes compact a body, and may be stale or missing. */
export class Views {
  readonly #views = new Map<string, View>();

  get(name: string): View {
    return this.#views.get(name) ?? EMPTY_VIEW;
  }

  set(name: string, view: View): void {
    this.#views.delete(name);
    this.#views.set(name, view);
    for (const oldest of this.#views.keys()) {
      if (this.#views.size <= VIEW_COUNT_MAX) return;
      this.#views.delete(oldest);
    }
  }
}

/** Decodes a row. Throws `BACKEND_REJECTED` if this version cannot interpret it. */
export function readingOf(backend: string, row: Row | undefined, noteId?: string): Reading {
  const { view, results, leases } =
    row === undefined
      ? { view: EMPTY_VIEW, results: undefined, leases: [] }
      : decode(backend, row, noteId);
  const nowUs = Math.max(row?.nowUs ?? 0, view.stamp);
  const clockLagUs = nowUs - (row?.nowUs ?? 0);
  return { view, results, leases, nowUs, clockLagUs, ledger: new Ledger(view.state, nowUs) };
}

function decode(backend: string, row: Row, noteId?: string): ReturnType<typeof replay> {
  const refusal = (reason: string, text: string): Error =>
    faultError(backend, { kind: "permanent", reason, text }, { lockName: row.name });
  if (row.format !== ROW_FORMAT) {
    const text = `the row has format ${row.format}, but this version supports only format ${ROW_FORMAT}; upgrade Holdfast`;
    throw refusal("UNKNOWN_FORMAT", text);
  }
  try {
    return replay(row.body, noteId);
  } catch {
    const text =
      "the row is malformed; if the table stores only locks, stop the lock's holders and delete the row, otherwise stop all holders and use a separate table";
    throw refusal("MALFORMED_ROW", text);
  }
}
