import { closedError } from "../provider/common-errors.ts";
import { faultError } from "../provider/fault.ts";
import type { TableSettings } from "./options.ts";
import { EMPTY_VIEW, rowWrite, type View } from "./row-format.ts";
import { Ledger, type Operation } from "./rules.ts";
import { restated, Session, type Statement } from "./session.ts";
import type { LeaseStore, Row, RowWrite } from "./store.ts";
import { type Reading, readingOf, Views } from "./views.ts";

const WRITE_ROWS_MAX = 250;
const WRITE_CHARS_MAX = 500_000;
const NOTE_OPERATIONS_MAX = 1_000;
const READ_ROWS_MAX = 1_000;
/**
 * A client can compact a row only after it has seen the row. If a write returns a body with more notes than this, the
 * client writes again to compact it.
 */
const NOTE_COUNT_MAX = 32;
/** An operation that has no effect, because no holder has an empty ID. */
const NO_OPERATION: Operation = { op: "release", id: "", us: 0 };
const NOTE_ID_LENGTH = 10;

/** The result of a durable operation. */
export interface Receipt extends Reading {
  readonly noteId: string;
  readonly sentAtMs: number;
  /**
   * Whether a release or break ended a lease. If another client has already compacted the write, this is inferred from
   * the row's last known state.
   */
  readonly hasEndedLease: boolean;
}

interface Call<Result> {
  resolve(result: Result): void;
  reject(error: unknown): void;
}

type WriteCall = Call<Receipt> & { readonly operation: Operation };

interface BatchEntry {
  readonly write: RowWrite;
  readonly seen: View;
  readonly calls: readonly WriteCall[];
}

interface BatcherEvents {
  /** `newRowCount` is the number of rows that the write may have inserted. */
  onWritten(name: string, newRowCount: number): void;
  onIdle(): void;
}

/** Sends one statement at a time. Requests that arrive meanwhile are combined into the next statement. */
export class Batcher {
  readonly #backend: string;
  readonly #settings: TableSettings;
  readonly #events: BatcherEvents;
  readonly #session: Session;
  readonly #views = new Views();
  readonly #writes = new Map<string, WriteCall[]>();
  /** Names with a pending renewal. They are written first, so that a burst of acquires cannot expire a lease. */
  readonly #urgent = new Set<string>();
  readonly #reads = new Map<string, Call<Reading>[]>();
  readonly #tasks: { run(): Promise<void>; reject(error: unknown): void }[] = [];
  #inFlight: readonly Pick<Call<never>, "reject">[] = [];
  #isRunning = false;
  #isClosed = false;

  constructor(store: LeaseStore, settings: TableSettings, events: BatcherEvents) {
    this.#backend = store.name;
    this.#settings = settings;
    this.#events = events;
    this.#session = new Session(store, settings, (error) => this.#rejectQueued(error));
  }

  async write(name: string, operation: Operation): Promise<Receipt> {
    const receipt = await this.#append(name, operation, operation.op === "renew");
    if (receipt.view.noteCount > NOTE_COUNT_MAX) {
      // Awaited, because a short-lived process would close the provider before the write is sent.
      await this.#append(name, NO_OPERATION, true).catch(() => undefined);
    }
    return receipt;
  }

  read(name: string): Promise<Reading> {
    return this.#submit((call) => listIn(this.#reads, name).push(call));
  }

  /** Runs a statement on its own. Returns `withoutTable` if the table does not exist. */
  run<Result>(statement: Statement<Result>, withoutTable: Result): Promise<Result> {
    return this.#submit(({ resolve, reject }) => {
      const run = () => this.#session.run(statement, withoutTable).then(resolve);
      this.#tasks.push({ run, reject });
    });
  }

  disconnectIfIdle(): void {
    if (!this.#isRunning) this.#session.disconnect();
  }

  close(): void {
    this.#isClosed = true;
    const error = closedError(this.#backend);
    this.#rejectQueued(error);
    for (const call of this.#inFlight) call.reject(restated(error, { outcome: "unknown" }));
    this.#session.close();
  }

  #append(name: string, operation: Operation, isUrgent: boolean): Promise<Receipt> {
    return this.#submit((call) => {
      listIn(this.#writes, name).push({ ...call, operation });
      if (isUrgent) this.#urgent.add(name);
    });
  }

  #submit<Result>(add: (call: Call<Result>) => void): Promise<Result> {
    return new Promise((resolve, reject) => {
      if (this.#isClosed) throw closedError(this.#backend);
      add({ resolve, reject });
      if (!this.#isRunning) void this.#drain();
    });
  }

  async #drain(): Promise<void> {
    this.#isRunning = true;
    await afterMicrotasks();
    while (this.#writes.size + this.#reads.size + this.#tasks.length > 0) {
      if (this.#writes.size > 0) await this.#writeBatch();
      if (this.#reads.size > 0) await this.#readBatch();
      const task = this.#tasks.shift();
      if (task !== undefined) await this.#serve([task], task.run);
      await afterMicrotasks();
    }
    this.#isRunning = false;
    if (!this.#isClosed) this.#events.onIdle();
  }

  async #serve(
    calls: readonly Pick<Call<never>, "reject">[],
    send: () => Promise<void>,
  ): Promise<void> {
    this.#inFlight = calls;
    try {
      await send();
    } catch (error) {
      for (const call of calls) call.reject(error);
    }
    this.#inFlight = [];
  }

  #writeBatch(): Promise<void> {
    const { clock, random } = this.#settings;
    const noteId = random.holderId().slice(-NOTE_ID_LENGTH);
    const batch = this.#takeWrites(noteId);
    const writes = batch.map(({ write }) => write);
    const calls = batch.flatMap((entry) => entry.calls);
    return this.#serve(calls, async () => {
      let sentAtMs = 0;
      const returned = await this.#session.run((connection) => {
        sentAtMs = clock.monotonicMs();
        return connection.write(writes);
      });
      const rows = await this.#readBack(writes, returned);
      for (const entry of batch) {
        try {
          this.#settle(entry, rows.get(entry.write.name), { noteId, sentAtMs });
        } catch (error) {
          for (const call of entry.calls) call.reject(error);
        }
      }
      const newRowCount = batch.filter(({ seen }) => seen === EMPTY_VIEW).length;
      this.#events.onWritten(writes[0]?.name ?? "", newRowCount);
    });
  }

  /** Sorted by name, so that concurrent batches lock rows in the same order and cannot deadlock. */
  #takeWrites(id: string): readonly BatchEntry[] {
    const names = new Set([
      ...first(this.#urgent, WRITE_ROWS_MAX),
      ...first(this.#writes.keys(), WRITE_ROWS_MAX),
    ]);
    const batch: BatchEntry[] = [];
    let chars = 0;
    for (const name of names) {
      if (batch.length === WRITE_ROWS_MAX || chars > WRITE_CHARS_MAX) break;
      const queued = listIn(this.#writes, name);
      const calls = queued.splice(0, NOTE_OPERATIONS_MAX);
      if (queued.length === 0) {
        this.#writes.delete(name);
        this.#urgent.delete(name);
      }
      const seen = this.#views.get(name);
      const write = rowWrite(name, seen, { id, operations: calls.map((call) => call.operation) });
      chars += write.snapshot.length + write.note.length;
      batch.push({ write, seen, calls });
    }
    return batch.sort((one, other) => (one.write.name < other.write.name ? -1 : 1));
  }

  async #readBack(
    writes: readonly RowWrite[],
    returned: readonly Row[],
  ): Promise<Map<string, Row>> {
    const rows = byName(returned);
    const missing = writes.map(({ name }) => name).filter((name) => !rows.has(name));
    if (missing.length === 0) return rows;
    try {
      const read = await this.#session.run((connection) => connection.read(missing, true), []);
      return byName([...returned, ...read]);
    } catch (error) {
      throw restated(error, { outcome: "unknown" });
    }
  }

  #settle(
    { write, seen, calls }: BatchEntry,
    row: Row | undefined,
    sent: Pick<Receipt, "noteId" | "sentAtMs">,
  ): void {
    const reading = readingOf(this.#backend, row, sent.noteId);
    const { stamp } = reading.view;
    this.#views.set(write.name, reading.view);
    let { results } = reading;
    if (results === undefined) {
      if (stamp <= seen.stamp) throw staleReadError(this.#backend);
      const operations = calls.map((call) => call.operation);
      results = new Ledger(seen.state, stamp).apply({ id: sent.noteId, stamp, operations });
    }
    for (const [at, call] of calls.entries()) {
      call.resolve({ ...reading, ...sent, hasEndedLease: results[at] === true });
    }
  }

  #readBatch(): Promise<void> {
    const batch = first(this.#reads, READ_ROWS_MAX);
    const names = batch.map(([name]) => name);
    for (const name of names) this.#reads.delete(name);
    const allCalls = batch.flatMap(([, calls]) => calls);
    return this.#serve(allCalls, async () => {
      const rows = byName(
        await this.#session.run((connection) => connection.read(names, false), []),
      );
      for (const [name, calls] of batch) this.#settleRead(name, rows.get(name), calls);
    });
  }

  #settleRead(name: string, row: Row | undefined, calls: readonly Call<Reading>[]): void {
    try {
      const reading = readingOf(this.#backend, row);
      this.#views.set(name, reading.view);
      for (const call of calls) call.resolve(reading);
    } catch (error) {
      for (const call of calls) call.reject(error);
    }
  }

  /** Queued requests fail together with the connection, instead of waiting for one timeout per batch. */
  #rejectQueued(cause: unknown): void {
    const error = restated(cause, { outcome: "not-applied" });
    const calls = [...this.#writes.values(), ...this.#reads.values(), this.#tasks.splice(0)].flat();
    this.#writes.clear();
    this.#urgent.clear();
    this.#reads.clear();
    for (const call of calls) call.reject(error);
  }
}

export function staleReadError(backend: string): Error {
  const text =
    "a read did not reflect the preceding write; send all statements to the primary and run holdfast doctor";
  return faultError(backend, { kind: "unknown", reason: "STALE_READ", text });
}

/** Lets the callers of the last batch submit their next requests, so that those share a statement. */
function afterMicrotasks(): Promise<void> {
  return new Promise((resolve) => process.nextTick(resolve));
}

function byName(rows: readonly Row[]): Map<string, Row> {
  return new Map(rows.map((row) => [row.name, row]));
}

function listIn<Item>(lists: Map<string, Item[]>, name: string): Item[] {
  const list = lists.get(name) ?? [];
  lists.set(name, list);
  return list;
}

function first<Item>(items: Iterable<Item>, count: number): Item[] {
  const taken: Item[] = [];
  for (const item of items) if (taken.push(item) === count) break;
  return taken;
}
