import type { Fault } from "@holdfast/core/provider";
import { CLOSED, Failure, hasReason, permanent, SESSION_EXPIRED } from "../protocol/faults.ts";
import { SESSION_BYTES_MAX } from "../protocol/session-size.ts";
import type { Settings } from "../zookeeper-options.ts";
import type { Connection } from "./connection.ts";
import { Session } from "./session.ts";
import { SharedRetries } from "./shared-retries.ts";

const TIMEOUT_SECONDS_MAX = 1_200;
/** Locks with similar TTLs share a session, which bounds the number of connections. */
const TIMEOUTS_SECONDS = [2, 4, 6, 10, 20, 30, 40, 60, 120, 300, 600];
export const DEFAULT_TTL_MS = 10_000;
/**
 * The most sessions that take the nodes of full sessions. With one session for each timeout, a provider has at most 20
 * connections, a third of the default `maxClientCnxns`.
 */
const OVERFLOW_COUNT_MAX = 8;
const SESSIONS_FULL: Fault = {
  ...permanent(
    "SESSIONS_FULL",
    `all sessions have reached their limit of ${SESSION_BYTES_MAX} bytes of node paths; hold fewer locks, or use shorter names`,
  ),
  code: "LIMIT_EXCEEDED",
};

export interface OpenSession {
  readonly session: Session;
  readonly connection: Connection;
}

/** The sessions of one provider. */
export class Sessions {
  readonly #settings: Settings;
  /** Each session and its requested timeout in seconds, oldest first. */
  readonly #sessions = new Map<Session, number>();
  readonly #retries: SharedRetries;
  #isClosed = false;

  constructor(settings: Settings) {
    this.#settings = settings;
    this.#retries = new SharedRetries(settings);
  }

  /** The connection of any connected session. */
  get connection(): Connection | undefined {
    return [...this.#sessions.keys()].find((session) => session.connection)?.connection;
  }

  /**
   * Connects a session for a TTL that has room for `bytes`, and replaces it if it has expired. The room is not reserved,
   * so the caller must check it again.
   */
  async open(ttlMs: number, bytes = 0): Promise<OpenSession> {
    for (let isRetry = false; ; isRetry = true) {
      const session = this.#sessionFor(ttlMs, bytes);
      try {
        return { session, connection: await session.connect() };
      } catch (error) {
        if (isRetry || !hasReason(error, SESSION_EXPIRED.reason)) throw error;
      }
    }
  }

  /** Returns a connection whose reads include every write that was committed before this call. */
  async synced(): Promise<Connection> {
    const connected = [...this.#sessions.keys()].find((session) => session.connection);
    const connection = (await connected?.connect()) ?? (await this.open(DEFAULT_TTL_MS)).connection;
    await connection.check([this.#settings.root]);
    return connection;
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.all([...this.#sessions.keys()].map((session) => session.close()));
  }

  #sessionFor(ttlMs: number, bytes: number): Session {
    if (this.#isClosed) throw new Failure(CLOSED);
    // A lease can rely on only half of the session timeout.
    const seconds =
      TIMEOUTS_SECONDS.find((each) => each * 1_000 >= 2 * ttlMs) ?? TIMEOUT_SECONDS_MAX;
    for (const [session, sessionSeconds] of this.#sessions) {
      if (session.isEnded) this.#sessions.delete(session);
      else if (sessionSeconds === seconds && session.hasRoomFor(bytes)) return session;
    }
    const timeouts = [...this.#sessions.values(), seconds];
    const overflowCount = timeouts.length - new Set(timeouts).size;
    if (overflowCount > OVERFLOW_COUNT_MAX || bytes > SESSION_BYTES_MAX) {
      throw new Failure(SESSIONS_FULL);
    }
    const session = new Session(this.#settings, seconds * 1_000, this.#retries);
    this.#sessions.set(session, seconds);
    return session;
  }
}
