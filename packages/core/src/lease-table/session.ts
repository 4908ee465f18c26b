import { LockError } from "../lock-error.ts";
import { closedError } from "../provider/common-errors.ts";
import { faultError } from "../provider/fault.ts";
import { TimeLimit } from "../time/time-limit.ts";
import type { TableSettings } from "./options.ts";
import type { LeaseStore, StoreConnection } from "./store.ts";

/** Bounds the connections that one statement can discard, in case a whole pool is unusable. */
const CONNECTION_COUNT_MAX = 10;

export type Statement<Result> = (connection: StoreConnection) => Promise<Result>;

/** Runs statements on the provider's single connection, with timeouts, reconnection and retries after conflicts. */
export class Session {
  readonly #store: LeaseStore;
  readonly #settings: TableSettings;
  readonly #commandLimit: TimeLimit;
  readonly #connectLimit: TimeLimit;
  readonly #onUnreachable: (error: LockError) => void;
  #connection: StoreConnection | undefined;
  #opening: Promise<StoreConnection> | undefined;
  #openingController: AbortController | undefined;
  #hasConnected = false;
  #isBusy = false;
  #isClosed = false;

  /** `onUnreachable` is called when a statement times out or no connection can be opened. */
  constructor(
    store: LeaseStore,
    settings: TableSettings,
    onUnreachable: (error: LockError) => void,
  ) {
    this.#store = store;
    this.#settings = settings;
    this.#onUnreachable = onUnreachable;
    this.#commandLimit = new TimeLimit(settings.clock, settings.commandTimeoutMs);
    this.#connectLimit = new TimeLimit(settings.clock, settings.connectTimeoutMs);
  }

  /**
   * Calls must not overlap. If the table does not exist, this returns `withoutTable` if given, and otherwise creates
   * the table. Rejects with a `LockError`.
   */
  async run<Result>(statement: Statement<Result>, withoutTable?: Result): Promise<Result> {
    const { clock, commandTimeoutMs } = this.#settings;
    let retryUntilMs: number | undefined;
    let needsTable = false;
    const used = new Set<StoreConnection>();
    for (;;) {
      const connection = await this.#connect();
      this.#checkOpen();
      this.#isBusy = true;
      try {
        if (needsTable) await this.#createTable(connection);
        return await this.#within(this.#commandLimit, statement(connection));
      } catch (error) {
        retryUntilMs ??= clock.monotonicMs() + commandTimeoutMs;
        used.add(connection);
        const mayRetry = clock.monotonicMs() < retryUntilMs && used.size < CONNECTION_COUNT_MAX;
        needsTable = this.#recoveryFrom(error, mayRetry) === "create-table";
        if (needsTable && withoutTable !== undefined) return withoutTable;
      } finally {
        this.#isBusy = false;
      }
    }
  }

  /** Closes the idle connection or returns it to its pool. The next statement connects again. */
  disconnect(): void {
    this.#openingController?.abort();
    this.#opening = undefined;
    if (this.#connection?.isOpen) this.#connection.close();
    else this.#connection?.destroy();
    this.#connection = undefined;
  }

  close(): void {
    this.#isClosed = true;
    if (this.#isBusy) this.#destroy();
    this.disconnect();
    this.#commandLimit.stop();
    this.#connectLimit.stop();
  }

  /** Throws if the statement cannot be retried. */
  #recoveryFrom(error: unknown, mayRetry: boolean): "retry" | "create-table" {
    if (LockError.is(error)) throw error;
    const fault = this.#store.classify(error);
    if (fault.recovery && mayRetry) return fault.recovery;
    // After a failover, only a new connection reaches the new primary.
    if (fault.kind !== "permanent") this.#destroy();
    throw faultError(this.#store.name, fault);
  }

  async #createTable(connection: StoreConnection): Promise<void> {
    if (connection.createTable) await this.#within(this.#connectLimit, connection.createTable());
  }

  #within<Result>(limit: TimeLimit, response: Promise<Result>): Promise<Result> {
    return limit.within(response, () => {
      this.#destroy();
      const text = `the server did not respond within ${limit.limitMs} ms`;
      const error = faultError(this.#store.name, { kind: "unknown", reason: "TIMEOUT", text });
      this.#onUnreachable(error);
      throw error;
    });
  }

  async #connect(): Promise<StoreConnection> {
    this.#checkOpen();
    if (this.#connection?.isOpen) return this.#connection;
    this.#destroy();
    const opening: Promise<StoreConnection> =
      this.#opening ??
      this.#open().finally(() => {
        if (this.#opening === opening) this.#opening = undefined;
      });
    this.#opening = opening;
    try {
      if (!this.#hasConnected) return await opening;
      // A slow reconnection continues in the background, and a later statement uses it.
      const limit = this.#commandLimit;
      return await limit.within(opening, () => this.#throwConnectTimeout(limit));
    } catch (cause) {
      const error = LockError.is(cause)
        ? cause
        : faultError(this.#store.name, this.#store.classify(cause), { outcome: "not-applied" });
      this.#onUnreachable(error);
      throw error;
    }
  }

  async #open(): Promise<StoreConnection> {
    const controller = new AbortController();
    this.#openingController = controller;
    const connecting = this.#store.connect(controller.signal, this.#settings).then((connection) => {
      if (controller.signal.aborted) {
        connection.close();
        this.#throwConnectTimeout(this.#commandLimit);
      }
      this.#openingController = undefined;
      this.#hasConnected = true;
      this.#connection = connection;
      return connection;
    });
    return await this.#connectLimit.within(connecting, () => {
      controller.abort();
      return this.#throwConnectTimeout(this.#connectLimit);
    });
  }

  #throwConnectTimeout({ limitMs }: TimeLimit): never {
    const text = this.#store.isPooled
      ? `the pool provided no connection within ${limitMs} ms; check the server, or use a separate pool for locks`
      : `could not connect within ${limitMs} ms`;
    throw faultError(this.#store.name, { kind: "passing", reason: "TIMEOUT", text });
  }

  #checkOpen(): void {
    if (this.#isClosed) throw closedError(this.#store.name);
  }

  #destroy(): void {
    this.#connection?.destroy();
    this.#connection = undefined;
  }
}

/** Copies an error that several requests share, with the details of one request. */
export function restated(
  error: unknown,
  details: { readonly outcome?: LockError["outcome"]; readonly lockName?: string },
): unknown {
  if (!LockError.is(error)) return error;
  const { code, message, cause, outcome } = error;
  return new LockError(code, message, { cause, outcome, ...details });
}
