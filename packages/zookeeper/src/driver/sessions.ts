import { CLOSED, Failure, hasReason, SESSION_EXPIRED } from "../protocol/faults.ts";
import type { Settings } from "../zookeeper-options.ts";
import type { Connection } from "./connection.ts";
import { Session } from "./session.ts";

const TIMEOUT_SECONDS_MAX = 1_200;
/** Locks with similar TTLs share a session, which bounds the number of connections. */
const TIMEOUTS_SECONDS = [2, 4, 6, 10, 20, 30, 40, 60, 120, 300, 600];
export const DEFAULT_TTL_MS = 10_000;

export interface OpenSession {
  readonly session: Session;
  readonly connection: Connection;
}

/** The sessions of one provider, by requested timeout. */
export class Sessions {
  readonly #settings: Settings;
  readonly #sessions = new Map<number, Session>();
  #isClosed = false;

  constructor(settings: Settings) {
    this.#settings = settings;
  }

  /** The connection of any connected session. */
  get connection(): Connection | undefined {
    return [...this.#sessions.values()].find((session) => session.connection)?.connection;
  }

  /** Connects the session for a TTL, and replaces it if it has expired. */
  async open(ttlMs: number): Promise<OpenSession> {
    for (let isRetry = false; ; isRetry = true) {
      const session = this.#sessionFor(ttlMs);
      try {
        return { session, connection: await session.connect() };
      } catch (error) {
        if (isRetry || !hasReason(error, SESSION_EXPIRED.reason)) throw error;
      }
    }
  }

  /** Returns a connection whose reads include every write that was committed before this call. */
  async synced(): Promise<Connection> {
    const connected = [...this.#sessions.values()].find((session) => session.connection);
    const connection = (await connected?.connect()) ?? (await this.open(DEFAULT_TTL_MS)).connection;
    await connection.check([this.#settings.root]);
    return connection;
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.all([...this.#sessions.values()].map((session) => session.close()));
  }

  #sessionFor(ttlMs: number): Session {
    if (this.#isClosed) throw new Failure(CLOSED);
    // A lease can rely on only half of the session timeout.
    const seconds =
      TIMEOUTS_SECONDS.find((each) => each * 1_000 >= 2 * ttlMs) ?? TIMEOUT_SECONDS_MAX;
    const existing = this.#sessions.get(seconds);
    if (existing?.isEnded === false) return existing;
    const session = new Session(this.#settings, seconds * 1_000);
    this.#sessions.set(seconds, session);
    return session;
  }
}
