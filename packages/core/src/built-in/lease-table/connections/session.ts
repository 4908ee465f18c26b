import { LockError } from "../../../api/lock-error.ts";
import { withAddress } from "../../../provider/address.ts";
import { closedError } from "../../../provider/common-errors.ts";
import { faultError } from "../../../provider/fault.ts";
import type { Outage } from "../../../time/outage.ts";
import type { ReconnectRule } from "../../../time/reconnect-rule.ts";
import type { TimeLimit } from "../../../time/time-limit.ts";
import type { TableSettings } from "../options.ts";
import type { AnyConnection, AnyStore } from "../store.ts";
import type { Connector, Limits } from "./connector.ts";
import { invalidTableError, stillRunningError, timeoutError } from "./errors.ts";

/** Bounds the connections that one statement can discard, in case a whole pool is unusable. */
const CONNECTION_COUNT_MAX = 10;
/** The shortest interval between replacements of connections that work, while the server rejects statements. */
const REPLACE_MS_MIN = 600;

export type Statement<Result> = (connection: AnyConnection) => Promise<Result>;

interface Preparation {
  readonly isWrite: boolean;
  readonly needsTable: boolean;
  /** The timeout of the statement. */
  readonly limit: TimeLimit;
}

/** What the sessions of one provider share. */
export interface SessionHost {
  readonly store: AnyStore;
  readonly settings: TableSettings;
  readonly limits: Limits;
  readonly reconnectRule: ReconnectRule;
  /** The statements that the server has rejected. Reads can succeed between them, so no success ends it. */
  readonly rejections: Outage;
  /** When a connection was last replaced because of a rejected statement. */
  replacedAtMs: number;
  isTableChecked: boolean;
  /** When a connection was last destroyed during a statement. Undefined once no such statement is running. */
  abandonedAtMs: number | undefined;
  /** Called when no connection can be opened. */
  onUnreachable(error: LockError): void;
}

/**
 * Runs statements on one connection, with reconnection and retries after conflicts.
 *
 * A statement that times out keeps its connection for another `connectTimeoutMs`. Closing the
 * connection would not end the statement on the server, and would lose its position in a pooler's queue.
 */
export class Session {
  readonly #host: SessionHost;
  readonly #connector: Connector;
  #onTimeout: ((error: LockError) => void) | undefined;
  #hasTimedOut = false;
  /** The connection of the running statement. */
  #connection: AnyConnection | undefined;
  #isSilent: (() => boolean) | undefined;
  #isClosed = false;

  constructor(host: SessionHost, connector: Connector) {
    this.#host = host;
    this.#connector = connector;
  }

  get isReserved(): boolean {
    return this.#onTimeout !== undefined;
  }

  get hasTimedOut(): boolean {
    return this.#hasTimedOut;
  }

  get isConnected(): boolean {
    return this.#connector.current !== undefined;
  }

  /** Reserves the session for consecutive statements. `onTimeout` is called when the first of them times out. */
  reserve(onTimeout: (error: LockError) => void): void {
    this.#onTimeout = onTimeout;
    this.#hasTimedOut = false;
  }

  unreserve(): void {
    this.#onTimeout = undefined;
  }

  /** Connects ahead of a statement. Unlike a statement's connection, a failure rejects no queued request. */
  async open(): Promise<void> {
    this.#checkOpen();
    if (!this.isConnected) await this.#connector.connect(this.#host.limits.connect);
  }

  /** Returns `withoutTable` if the table does not exist. Rejects with a `LockError`. */
  run<Result>(statement: Statement<Result>, withoutTable: Result): Promise<Result> {
    return this.#run(statement, { withoutTable });
  }

  /** Creates the table if necessary, and checks it before the first write. Rejects with a `LockError`. */
  write<Result>(statement: Statement<Result>): Promise<Result> {
    return this.#run(statement, undefined);
  }

  /** Closes the idle connection or returns it to its pool. The next statement connects again. */
  disconnect(): void {
    if (!this.isReserved) this.#connector.disconnect();
  }

  /** The other sockets of a silent connection may be dead too, so later statements use a new connection. */
  retireIfSilent(): void {
    if (this.#host.store.concurrency && this.#isSilent?.())
      this.#connector.retire(this.#connection);
  }

  close(): void {
    this.#isClosed = true;
    this.#connector.close();
  }

  async #run<Result>(
    statement: Statement<Result>,
    reading: { readonly withoutTable: Result } | undefined,
  ): Promise<Result> {
    const { clock, commandTimeoutMs } = this.#host.settings;
    let retryUntilMs: number | undefined;
    let needsTable = false;
    const used = new Set<AnyConnection>();
    for (;;) {
      const { connect, command: limit } = this.#limits();
      const connection = await this.#connect(connect);
      this.#checkOpen();
      this.#connection = connection;
      this.#isSilent = this.#connector.beginUse(connection);
      try {
        const isReady =
          this.#host.abandonedAtMs === undefined && (reading || this.#host.isTableChecked);
        if (!isReady) await this.#prepare(connection, { isWrite: !reading, needsTable, limit });
        return await this.#within(limit, statement(connection));
      } catch (error) {
        retryUntilMs ??= clock.monotonicMs() + commandTimeoutMs;
        used.add(connection);
        const isInTime = !this.#hasTimedOut && clock.monotonicMs() < retryUntilMs;
        const mayRetry = isInTime && used.size < CONNECTION_COUNT_MAX;
        needsTable = this.#recoveryFrom(error, mayRetry) === "create-table";
        if (needsTable && reading) return reading.withoutTable;
      } finally {
        this.#connection = undefined;
        this.#connector.endUse(connection);
        this.#host.reconnectRule.recordUse();
      }
    }
  }

  /** Throws if the statement cannot be retried. */
  #recoveryFrom(error: unknown, mayRetry: boolean): "retry" | "create-table" {
    if (LockError.is(error)) throw error;
    const { store } = this.#host;
    const fault = store.classify(error);
    if (fault.recovery === "create-table") this.#host.isTableChecked = false;
    if (fault.recovery && mayRetry) return fault.recovery;
    // Only a new connection reaches the new primary after a failover, or has the privileges of a repaired account.
    if (fault.kind === "unknown") this.#abandon();
    else if (this.#mayReplace()) this.#connector.discard(this.#connection);
    throw faultError(store.name, withAddress(fault, store.address));
  }

  /** A server that keeps rejecting statements must not also get a new connection for each of them (G-21). */
  #mayReplace(): boolean {
    const host = this.#host;
    const nowMs = host.settings.clock.monotonicMs();
    host.rejections.recordFault();
    if (host.rejections.isLasting && nowMs - host.replacedAtMs < REPLACE_MS_MIN) return false;
    host.replacedAtMs = nowMs;
    return true;
  }

  async #prepare(
    connection: AnyConnection,
    { isWrite, needsTable, limit }: Preparation,
  ): Promise<void> {
    const { store, limits } = this.#host;
    await this.#checkAbandoned(connection);
    if (needsTable && connection.createTable) {
      await this.#within(limits.connect, connection.createTable());
      this.#checkOpen();
    }
    if (isWrite && !this.#host.isTableChecked) await this.#checkTable(connection, limit);
    // The callers have already received the timeout, so their statement must not be sent.
    if (this.#hasTimedOut) throw timeoutError(store, limit.limitMs);
  }

  /** Some waits have no timeout on the server, so each further statement would occupy another connection there. */
  async #checkAbandoned(connection: AnyConnection): Promise<void> {
    const { store, limits, settings, abandonedAtMs } = this.#host;
    if (abandonedAtMs !== undefined && connection.hasAbandonedStatement) {
      const ageMs = settings.clock.monotonicMs() - abandonedAtMs;
      const isRunning = await this.#within(limits.command, connection.hasAbandonedStatement(ageMs));
      this.#checkOpen();
      if (isRunning) throw stillRunningError(store.name);
    }
    if (this.#host.abandonedAtMs === abandonedAtMs) this.#host.abandonedAtMs = undefined;
  }

  async #checkTable(connection: AnyConnection, limit: TimeLimit): Promise<void> {
    const { store } = this.#host;
    const defect = connection.checkTable && (await this.#within(limit, connection.checkTable()));
    this.#checkOpen();
    if (defect !== undefined) throw invalidTableError(store.name, defect);
    this.#host.isTableChecked = true;
  }

  async #within<Result>(limit: TimeLimit, response: Promise<Result>): Promise<Result> {
    return await limit.within<Result | Promise<Result>>(response, () =>
      this.#awaitLateResponse(response, limit),
    );
  }

  async #awaitLateResponse<Result>(
    response: Promise<Result>,
    { limitMs }: TimeLimit,
  ): Promise<Result> {
    const { store, limits, reconnectRule } = this.#host;
    const error = timeoutError(store, limitMs);
    reconnectRule.recordUse();
    this.retireIfSilent();
    if (!this.#hasTimedOut) this.#onTimeout?.(error);
    this.#hasTimedOut = true;
    return await limits.connect.within(response, () => {
      this.#abandon();
      throw error;
    });
  }

  #abandon(): void {
    this.#connector.discard(this.#connection);
    this.#host.abandonedAtMs = this.#host.settings.clock.monotonicMs();
  }

  /** The timeouts for the next statement and its connection. */
  #limits(): Limits {
    const { store, limits, reconnectRule } = this.#host;
    const { connect, command } = limits;
    reconnectRule.recordRequest();
    if (reconnectRule.failsFast) return { connect: command, command };
    const isExtended = store.connectsOnDemand && connect.limitMs > command.limitMs;
    return isExtended ? { connect, command: connect } : limits;
  }

  async #connect(limit: TimeLimit): Promise<AnyConnection> {
    this.#checkOpen();
    const host = this.#host;
    const { store, reconnectRule } = host;
    const { current } = this.#connector;
    if (current !== undefined) return current;
    try {
      const connection = await this.#connector.connect(limit);
      reconnectRule.recordConnected();
      reconnectRule.recordUse();
      return connection;
    } catch (cause) {
      reconnectRule.recordUse();
      const error = LockError.is(cause)
        ? cause
        : faultError(store.name, withAddress(store.classify(cause), store.address), {
            outcome: "not-applied",
          });
      host.onUnreachable(error);
      throw error;
    }
  }

  #checkOpen(): void {
    if (this.#isClosed) throw closedError(this.#host.store.name);
  }
}
