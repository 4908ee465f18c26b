import { LockError } from "../../../api/lock-error.ts";
import { closedError } from "../../../provider/common-errors.ts";
import { faultError } from "../../../provider/fault.ts";
import type { Session, Statement } from "../connections/session.ts";
import type { TableSettings } from "../options.ts";
import type { View } from "../rows/row-format.ts";
import type { Reading } from "../rows/views.ts";
import { NO_OPERATION, type Operation } from "../rules.ts";
import type { AnyStore } from "../store.ts";
import { Lanes, NO_ROW } from "./lanes.ts";
import type { Call, ReadRequest, Receipt, RequestQueue, WriteRequest } from "./request-queue.ts";
import { BusyRow, RowBackoff } from "./row-backoff.ts";
import { type OnWritten, RowJobs } from "./row-jobs.ts";

/**
 * A client can compact a row only after it has seen the row. If a write returns a body with more notes than this, the
 * client writes again to compact it.
 */
const NOTE_COUNT_MAX = 32;
const COMPACTION: WriteRequest = { operation: NO_OPERATION, durability: "never" };

export interface WriteOptions extends Omit<WriteRequest, "operation"> {
  /** Rejects at once if the row is busy, instead of repeating the write. Default: false. */
  readonly failsIfBusy?: boolean;
}

interface BatcherEvents {
  readonly onWritten: OnWritten;
  onIdle(): void;
}

/** Writes and reads rows for the provider. Requests that arrive together in one lane share a statement. */
export class Batcher {
  readonly #store: AnyStore;
  readonly #jobs: RowJobs;
  readonly #backoff: RowBackoff;
  readonly #lanes: Lanes;
  #isClosed = false;

  constructor(store: AnyStore, settings: TableSettings, events: BatcherEvents) {
    this.#store = store;
    this.#jobs = new RowJobs(store, settings, events.onWritten);
    this.#backoff = new RowBackoff(settings);
    const onIdle = (): void => {
      if (!this.#isClosed) events.onIdle();
    };
    this.#lanes = new Lanes(store, settings, { jobs: this.#jobs, onIdle });
  }

  async write(name: string, operation: Operation, options?: WriteOptions): Promise<Receipt> {
    const send = () => this.#append(name, { operation, ...options }, operation.op === "renew");
    const receipt = await this.#backoff.run(name, send, options?.failsIfBusy);
    if (receipt.view.noteCount > NOTE_COUNT_MAX) {
      // Awaited, because a short-lived process would close the provider before the write is sent.
      await this.#append(name, COMPACTION, true).catch(() => undefined);
    }
    return receipt;
  }

  /** Call this before writing renewals of these rows. `isOverdue` is set if they repeat unanswered ones. */
  prepareRenewal(names: readonly string[], isOverdue: boolean): void {
    const lanes = new Set(names.map((name) => this.#lanes.of(name)));
    for (const lane of lanes) lane.prepareRenewal(isOverdue);
  }

  /** The row as this client last saw it. Other clients may have changed it since. */
  lastView(name: string): View {
    return this.#jobs.views.get(name);
  }

  read(name: string, request?: ReadRequest): Promise<Reading | Receipt> {
    return this.#backoff.run(name, () =>
      this.#submit<Reading>(name, (queue, call) => queue.addRead(name, { ...call, ...request })),
    );
  }

  /** Runs a statement on its own. Returns `withoutTable` if the table does not exist. */
  run<Result>(statement: Statement<Result>, withoutTable: Result): Promise<Result> {
    // A rejection would make the session replace its connection.
    const attempt: Statement<Result | BusyRow> = (connection) =>
      statement(connection).catch((error: unknown) => {
        const fault = LockError.is(error) ? undefined : this.#store.classify(error);
        if (!fault?.isBusy || fault.retryAfterMs !== undefined) throw error;
        return new BusyRow(faultError(this.#store.name, fault));
      });
    return this.#backoff.run(NO_ROW, async () => {
      const result = await this.#submit<Result | BusyRow>(NO_ROW, (queue, { resolve, reject }) => {
        const send = (session: Session) => session.run(attempt, withoutTable).then(resolve);
        queue.addTask({ requests: [{ reject }], send });
      });
      if (result instanceof BusyRow) throw result;
      return result;
    });
  }

  disconnectIfIdle(): void {
    this.#lanes.disconnectIfIdle();
  }

  close(): void {
    this.#isClosed = true;
    this.#backoff.close();
    this.#lanes.close(closedError(this.#store.name));
  }

  #append(name: string, request: WriteRequest, isUrgent: boolean): Promise<Receipt> {
    return this.#submit(name, (queue, { resolve, reject }) =>
      queue.addWrite(name, { resolve, reject, ...request }, isUrgent),
    );
  }

  #submit<Result>(
    name: string,
    add: (queue: RequestQueue, call: Call<Result>) => void,
  ): Promise<Result> {
    return new Promise((resolve, reject) => {
      if (this.#isClosed) throw closedError(this.#store.name);
      const lane = this.#lanes.of(name);
      add(lane.queue, { resolve, reject });
      lane.start();
    });
  }
}
