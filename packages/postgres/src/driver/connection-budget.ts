import { setMaxListeners } from "node:events";
import {
  closedError,
  faultError,
  ReconnectRule,
  reconnectDelayMs,
  sleep,
  TimeLimit,
  untilAborted,
} from "@holdfast/core/provider";
import type { PostgresSettings } from "../postgres-options.ts";
import { faultAt, noAnswer } from "../protocol/classify-error.ts";
import { AbandonedSessions } from "./abandoned-sessions.ts";
import { FullServer } from "./full-server.ts";
import { Session, type SessionRequest, StatementFault } from "./session.ts";

/** The shortest interval between a failed connection attempt and the next one. */
const RETRY_MS = 100;

/**
 * Opens and counts sessions. The provider uses at most `connectionCountMax` sessions, and together with those
 * that it has abandoned, at most twice as many.
 */
export class ConnectionBudget {
  readonly server: FullServer;
  /** True from a timeout on a lock session or of a connection attempt, until the server responds to either. */
  isSilent = false;
  readonly #settings: PostgresSettings;
  readonly #sessions = new Set<Session>();
  readonly #abandoned = new AbandonedSessions();
  readonly #closed = new AbortController();
  readonly #reconnectRule: ReconnectRule;
  #openingCount = 0;
  /** When a session last ended without being closed by this provider. */
  #brokenAtMs = Number.NEGATIVE_INFINITY;
  /** When the latest connection attempt failed. Undefined if it succeeded. */
  #failedAtMs: number | undefined;
  /** When the first of the consecutive attempts failed. */
  #firstFailedAtMs = 0;
  /** The only connection attempt in progress after a failure. Other requests share its error. */
  #trial: Promise<Session> | undefined;

  constructor(settings: PostgresSettings) {
    this.server = new FullServer(settings);
    this.#settings = settings;
    this.#reconnectRule = new ReconnectRule(settings.clock, settings.connectTimeoutMs);
    // Each attempt in progress has a listener.
    setMaxListeners(0, this.#closed.signal);
  }

  /** The number of sessions that may still be opened. */
  get left(): number {
    for (const session of this.#sessions) if (session.isEnded) this.#sessions.delete(session);
    return this.#settings.connectionCountMax - this.#sessions.size - this.#openingCount;
  }

  /** True if a session broke, or a reconnect failed, within the last `connectTimeoutMs`. */
  get hasFailedRecently(): boolean {
    const atMs = Math.max(this.#brokenAtMs, this.#failedAtMs ?? Number.NEGATIVE_INFINITY);
    return this.#reconnectRule.failsFastAfter(atMs);
  }

  get sessions(): readonly Session[] {
    return [...this.#sessions].filter(({ isEnded }) => !isEnded);
  }

  /** Opens a session. Rejects with a `LockError` whose outcome is `not-applied`. */
  async open(request: SessionRequest): Promise<Session> {
    this.#openingCount += 1;
    try {
      while (this.#trial !== undefined) await this.#trial;
      const isHealthy = this.#failedAtMs === undefined && this.#abandoned.size === 0;
      const session = await (isHealthy ? this.#connect(request) : this.#try(request));
      this.#sessions.add(session);
      session.onEnd(({ reason }) => {
        if (reason !== "CLOSED") this.#brokenAtMs = this.#settings.clock.monotonicMs();
      });
      return session;
    } finally {
      this.#openingCount -= 1;
    }
  }

  /** Aborts the connection attempts and closes all sessions. */
  async close(): Promise<void> {
    this.#closed.abort();
    await Promise.all(this.sessions.map((session) => session.close()));
  }

  #try(request: SessionRequest): Promise<Session> {
    this.#trial = this.#connect(request).finally(() => {
      this.#trial = undefined;
    });
    return this.#trial;
  }

  async #connect(request: SessionRequest): Promise<Session> {
    const { clock, connectTimeoutMs: limitMs, isPooled } = this.#settings;
    const { signal } = this.#closed;
    const failedAtMs = this.#failedAtMs ?? Number.NEGATIVE_INFINITY;
    const pauseMs = Math.max(RETRY_MS, reconnectDelayMs(failedAtMs - this.#firstFailedAtMs));
    const delayMs = failedAtMs + pauseMs - clock.monotonicMs();
    if (delayMs > 0) await sleep(clock, delayMs, { signal });
    try {
      if (signal.aborted) throw closedError("postgres");
      const probesPooler = isPooled && !this.#reconnectRule.wasConnected;
      const options = { ...request, limitMs, probesPooler, signal };
      const session = await Session.open(this.#settings, options);
      // A pooler limits the server's connections itself, and may have given the process to another client.
      if (!isPooled) this.#abandoned.watch(session);
      if (this.#abandoned.size > 0) await this.#endAbandoned(session);
      this.#reconnectRule.recordConnected();
      this.#failedAtMs = undefined;
      this.isSilent = false;
      this.server.connected();
      return session;
    } catch (error) {
      if (this.#failedAtMs === undefined) this.#firstFailedAtMs = clock.monotonicMs();
      this.#failedAtMs = clock.monotonicMs();
      this.isSilent = Object(error).cause?.code === "TIMEOUT";
      throw this.server.failed(error);
    }
  }

  /** Closes the new session and rejects if the server still has too many abandoned ones. */
  async #endAbandoned(session: Session): Promise<void> {
    const { clock, connectTimeoutMs, connectionCountMax } = this.#settings;
    const countMax = 2 * connectionCountMax - this.sessions.length - 1;
    const ended = this.#abandoned.terminate(session, countMax);
    try {
      const wanted = untilAborted(ended, this.#closed.signal, () => closedError("postgres"));
      await new TimeLimit(clock, connectTimeoutMs).within(wanted, () => {
        throw new StatementFault(noAnswer(`could not connect within ${connectTimeoutMs} ms`));
      });
    } catch (error) {
      await session.close();
      if (!(error instanceof StatementFault)) throw error;
      throw faultError("postgres", faultAt(this.#settings.address, error.fault), {
        outcome: "not-applied",
      });
    }
  }
}
