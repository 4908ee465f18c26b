import { LockError } from "../../api/lock-error.ts";
import { closedError } from "../../provider/common-errors.ts";
import { faultError } from "../../provider/fault.ts";
import { missingDateError, restated, staleReadError } from "./errors.ts";
import type { TableSettings } from "./options.ts";
import { BusyRow, RowBackoff } from "./row-backoff.ts";
import { EMPTY_VIEW, rowWrite, type View } from "./row-format.ts";
import type { Ledger, Operation } from "./rules.ts";
import type { Session, Statement } from "./session.ts";
import { Sessions } from "./sessions.ts";
import type { AnyStore, ItemWrite, Row, RowFailure, RowWrite } from "./store.ts";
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
export const NO_OPERATION: Operation = { op: "release", id: "", us: 0 };
/** No lock has an empty name. */
const NO_ROW = "";
const NOTE_ID_LENGTH = 10;

/** The result of a durable operation. */
export interface Receipt extends Reading {
  readonly noteId: string;
  /** The number of operations in the note. Each uses one of the tokens up to its stamp. */
  readonly operationCount: number;
  readonly sentAtMs: number;
  /** The `Date` of the response, if the store has a time bound. */
  readonly dateMs: number | undefined;
  /** What the operation returned. Undefined if another client compacted the write before this client read it back. */
  readonly result: boolean | undefined;
  /** True if the store only read the row, because the write was not needed. */
  readonly isSkipped: boolean;
}

type RowResult = Row | RowFailure;

interface Call<Result> {
  resolve(result: Result): void;
  reject(error: unknown): void;
}

/** Whether an operation could change the given state of its row. */
export type IsNeeded = (ledger: Ledger) => boolean;

interface WriteRequest {
  readonly operation: Operation;
  readonly isNeeded?: IsNeeded | undefined;
}

type WriteCall = Call<Receipt> & WriteRequest;

/** A request as the queue sees it. Only writes have an operation. */
interface Request {
  readonly operation?: Operation;
  reject(error: unknown): void;
}

/** Requests that have left the queue, and the statements that serve them. */
interface Job {
  readonly requests: readonly Request[];
  send(session: Session): Promise<void>;
}

interface BatchEntry {
  readonly write: ItemWrite;
  readonly seen: View;
  readonly calls: readonly WriteCall[];
}

interface BatcherEvents {
  /** `newRowCount` is the number of rows that the write may have inserted. */
  onWritten(name: string, newRowCount: number): void;
  onIdle(): void;
}

/**
 * Sends one statement at a time, and combines the requests that arrive meanwhile into the next statement. After a
 * timeout, it continues without waiting for the overdue statement.
 */
export class Batcher {
  readonly #backend: string;
  readonly #store: AnyStore;
  readonly #settings: TableSettings;
  readonly #events: BatcherEvents;
  readonly #sessions: Sessions;
  readonly #backoff: RowBackoff;
  readonly #views = new Views();
  readonly #writes = new Map<string, WriteCall[]>();
  /** Names with a pending renewal. They are written first, so that a burst of acquires cannot expire a lease. */
  readonly #urgent = new Set<string>();
  readonly #reads = new Map<string, Call<Reading>[]>();
  readonly #tasks: Job[] = [];
  readonly #inFlight = new Set<Job>();
  /** True from a timeout until the next write. */
  #hasTimedOut = false;
  #isRunning = false;
  #isClosed = false;

  constructor(store: AnyStore, settings: TableSettings, events: BatcherEvents) {
    this.#backend = store.name;
    this.#store = store;
    this.#settings = settings;
    this.#events = events;
    this.#backoff = new RowBackoff(settings);
    this.#sessions = new Sessions(store, settings, (error) => this.#rejectQueued(error));
  }

  async write(name: string, operation: Operation, isNeeded?: IsNeeded): Promise<Receipt> {
    const receipt = await this.#backoff.run(name, () =>
      this.#append(name, { operation, isNeeded }, operation.op === "renew"),
    );
    if (receipt.view.noteCount > NOTE_COUNT_MAX) {
      // Awaited, because a short-lived process would close the provider before the write is sent.
      await this.#append(name, { operation: NO_OPERATION }, true).catch(() => undefined);
    }
    return receipt;
  }

  /** The row as this client last saw it. Other clients may have changed it since. */
  lastView(name: string): View {
    return this.#views.get(name);
  }

  read(name: string): Promise<Reading> {
    return this.#backoff.run(name, () =>
      this.#submit<Reading>((call) => listIn(this.#reads, name).push(call)),
    );
  }

  /** Runs a statement on its own. Returns `withoutTable` if the table does not exist. */
  run<Result>(statement: Statement<Result>, withoutTable: Result): Promise<Result> {
    // A rejection would make the session replace its connection.
    const attempt: Statement<Result | BusyRow> = (connection) =>
      statement(connection).catch((error: unknown) => {
        const fault = LockError.is(error) ? undefined : this.#store.classify(error);
        if (!fault?.isBusy || fault.retryAfterMs !== undefined) throw error;
        return new BusyRow(faultError(this.#backend, fault));
      });
    return this.#backoff.run(NO_ROW, async () => {
      const result = await this.#submit<Result | BusyRow>(({ resolve, reject }) => {
        const send = (session: Session) => session.run(attempt, withoutTable).then(resolve);
        this.#tasks.push({ requests: [{ reject }], send });
      });
      if (result instanceof BusyRow) throw result;
      return result;
    });
  }

  disconnectIfIdle(): void {
    if (!this.#isRunning) this.#sessions.disconnect();
  }

  close(): void {
    this.#isClosed = true;
    const error = closedError(this.#backend);
    this.#rejectQueued(error);
    for (const job of this.#inFlight)
      rejectAll(job.requests, restated(error, { outcome: "unknown" }));
    this.#backoff.close();
    this.#sessions.close();
  }

  #append(name: string, request: WriteRequest, isUrgent: boolean): Promise<Receipt> {
    return this.#submit((call) => {
      listIn(this.#writes, name).push({ ...call, ...request });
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
      if (this.#writes.size > 0) await this.#serve(() => this.#takeWriteJob());
      if (this.#reads.size > 0) await this.#serve(() => this.#takeReadJob());
      if (this.#tasks.length > 0) await this.#serve(() => this.#tasks.shift());
      await afterMicrotasks();
    }
    this.#isRunning = false;
    if (!this.#isClosed) this.#events.onIdle();
  }

  /** Resolves when the job has ended or is overdue. The job is taken only once a session is free. */
  async #serve(take: () => Job | undefined): Promise<void> {
    const session =
      this.#sessions.free() ??
      (await this.#sessions.nextFree((error) => this.#timeOutQueued(error)));
    const job = session && take();
    if (session === undefined || job === undefined) return;
    await new Promise<void>((resolve) => {
      session.reserve((error) => {
        this.#hasTimedOut = true;
        rejectAll(job.requests.filter(timesOut), error);
        this.#timeOutQueued(error);
        resolve();
      });
      void this.#send(job, session).then(resolve);
    });
  }

  async #send(job: Job, session: Session): Promise<void> {
    this.#inFlight.add(job);
    try {
      await job.send(session);
    } catch (error) {
      rejectAll(job.requests, error);
    }
    this.#inFlight.delete(job);
    this.#sessions.release(session);
    if (!this.#isRunning && !this.#isClosed) this.#events.onIdle();
  }

  #takeWriteJob(): Job | undefined {
    if (this.#writes.size === 0) return undefined;
    const { clock, random } = this.#settings;
    const noteId = random.holderId().slice(-NOTE_ID_LENGTH);
    const batch = this.#takeWrites(noteId);
    const writes = batch.map(({ write }) => write);
    const send = async (session: Session): Promise<void> => {
      let sentAtMs = 0;
      const returned = await session.write((connection) => {
        sentAtMs = clock.monotonicMs();
        return this.#recoverable(connection.write(writes));
      });
      const rows = await readBack(session, writes, returned);
      for (const entry of batch) {
        try {
          this.#settle(entry, rows.get(entry.write.name), { noteId, sentAtMs });
        } catch (error) {
          rejectAll(entry.calls, error);
        }
      }
      const newRowCount = batch.filter(({ seen }) => seen === EMPTY_VIEW).length;
      this.#events.onWritten(writes[0]?.name ?? "", newRowCount);
    };
    return { requests: batch.flatMap(({ calls }) => calls), send };
  }

  /** Sorted by name, so that concurrent batches lock rows in the same order and cannot deadlock. */
  #takeWrites(id: string): readonly BatchEntry[] {
    const rowsMax = this.#store.limits?.batchRowsMax ?? WRITE_ROWS_MAX;
    const urgent = first(this.#urgent, rowsMax);
    // The cause of a timeout may be one locked row, whose retries would block the renewals in their statement.
    const isIsolated = this.#hasTimedOut && urgent.length > 0;
    const names = new Set([...urgent, ...(isIsolated ? [] : first(this.#writes.keys(), rowsMax))]);
    this.#hasTimedOut = false;
    const batch: BatchEntry[] = [];
    let chars = 0;
    for (const name of names) {
      if (batch.length === rowsMax || chars > WRITE_CHARS_MAX) break;
      const queued = listIn(this.#writes, name);
      const calls = queued.splice(0, NOTE_OPERATIONS_MAX);
      if (queued.length === 0) this.#forgetWrites(name);
      const seen = this.#views.get(name);
      const write = rowWrite(name, seen, { id, operations: calls.map((call) => call.operation) });
      chars += write.snapshot.length + write.note.length;
      batch.push({ write: { ...write, ...hintsOf(this.#backend, calls) }, seen, calls });
    }
    return batch.sort((one, other) => (one.write.name < other.write.name ? -1 : 1));
  }

  #settle(
    { write, seen, calls }: BatchEntry,
    result: RowResult | undefined,
    sent: Pick<Receipt, "noteId" | "sentAtMs">,
  ): void {
    const row = this.#rowOf(result);
    const reading = readingOf(this.#backend, row, sent.noteId);
    const isSkipped = row?.isSkipped === true;
    const dateMs = this.#store.timeBound && row?.dateMs;
    const { view, results } = reading;
    if (!isSkipped) {
      if (this.#store.timeBound && !Number.isFinite(dateMs)) throw missingDateError(this.#backend);
      if (results === undefined && view.stamp <= seen.stamp) throw staleReadError(this.#backend);
    }
    this.#views.set(write.name, view);
    const receipt = { ...reading, ...sent, dateMs, isSkipped, operationCount: calls.length };
    for (const [at, call] of calls.entries()) {
      call.resolve({ ...receipt, result: results?.[at] });
    }
  }

  #takeReadJob(): Job | undefined {
    if (this.#reads.size === 0) return undefined;
    const batch = first(this.#reads, this.#store.limits?.batchRowsMax ?? READ_ROWS_MAX);
    const names = batch.map(([name]) => name);
    for (const name of names) this.#reads.delete(name);
    const send = async (session: Session): Promise<void> => {
      const rows = byName(
        await session.run((connection) => this.#recoverable(connection.read(names, false)), []),
      );
      for (const [name, calls] of batch) this.#settleRead(name, rows.get(name), calls);
    };
    return { requests: batch.flatMap(([, calls]) => calls), send };
  }

  #settleRead(name: string, result: RowResult | undefined, calls: readonly Call<Reading>[]): void {
    try {
      const reading = readingOf(this.#backend, this.#rowOf(result));
      this.#views.set(name, reading.view);
      for (const call of calls) call.resolve(reading);
    } catch (error) {
      rejectAll(calls, error);
    }
  }

  /** If every row failed without effect, rejects like a statement, so that the session retries or creates the table. */
  async #recoverable(response: Promise<readonly RowResult[]>): Promise<readonly RowResult[]> {
    const results = await response;
    const isRecoverable = (result: RowResult): result is RowFailure =>
      "error" in result &&
      !LockError.is(result.error) &&
      this.#store.classify(result.error).recovery !== undefined;
    if (results.length > 0 && results.every(isRecoverable)) throw results[0]?.error;
    return results;
  }

  #rowOf(result: RowResult | undefined): Row | undefined {
    if (result === undefined || !("error" in result)) return result;
    const { error: cause, isBusy } = result;
    const error = LockError.is(cause)
      ? cause
      : faultError(this.#backend, this.#store.classify(cause));
    throw isBusy ? new BusyRow(error) : error;
  }

  #timeOutQueued(cause: unknown): void {
    this.#rejectQueued(cause, timesOut);
  }

  /** Queued requests fail together, instead of waiting for one timeout per batch. */
  #rejectQueued(cause: unknown, isAffected = (_: WriteCall): boolean => true): void {
    const error = restated(cause, { outcome: "not-applied" });
    for (const [name, calls] of this.#writes) {
      rejectAll(calls.filter(isAffected), error);
      const kept = calls.filter((call) => !isAffected(call));
      if (kept.length > 0) this.#writes.set(name, kept);
      else this.#forgetWrites(name);
    }
    for (const calls of this.#reads.values()) rejectAll(calls, error);
    this.#reads.clear();
    for (const { requests } of this.#tasks.splice(0)) rejectAll(requests, error);
  }

  #forgetWrites(name: string): void {
    this.#writes.delete(name);
    this.#urgent.delete(name);
  }
}

function hintsOf(backend: string, calls: readonly WriteRequest[]): Omit<ItemWrite, keyof RowWrite> {
  return {
    // A release with a tombstone follows a failed request, so it must not add to the load that caused the failure.
    isUrgent: calls.some(
      ({ operation }) =>
        operation.op === "renew" || (operation.op === "release" && operation.us === 0),
    ),
    isNeeded(row) {
      const { ledger } = readingOf(backend, row);
      return calls.some(({ isNeeded }) => isNeeded?.(ledger) ?? true);
    },
  };
}

/** A renewal outlasts `commandTimeoutMs`, because a late response still extends its lease. Core times it out. */
function timesOut({ operation }: Request): boolean {
  return operation?.op !== "renew" || operation.final;
}

function rejectAll(requests: readonly Request[], error: unknown): void {
  for (const request of requests) request.reject(error);
}

async function readBack(
  session: Session,
  writes: readonly RowWrite[],
  returned: readonly RowResult[],
): Promise<Map<string, RowResult>> {
  const rows = byName(returned);
  const missing = writes.map(({ name }) => name).filter((name) => !rows.has(name));
  if (missing.length === 0) return rows;
  try {
    const read = await session.run<readonly RowResult[]>(
      (connection) => connection.read(missing, true),
      [],
    );
    return byName([...returned, ...read]);
  } catch (error) {
    throw restated(error, { outcome: "unknown" });
  }
}

/** Lets the callers of the last batch submit their next requests, so that those share a statement. */
function afterMicrotasks(): Promise<void> {
  return new Promise((resolve) => process.nextTick(resolve));
}

function byName(rows: readonly RowResult[]): Map<string, RowResult> {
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
