import type { LockError } from "../../../api/lock-error.ts";
import type { Connector } from "./connector.ts";
import { timeoutError } from "./errors.ts";
import { Session, type SessionHost } from "./session.ts";

/** How long a connection attempt may stay unanswered before a renewal starts another beside it. */
const HANDSHAKE_MS = 1_000;
/** Bounds the additional connection attempts of one outage (G-14). */
const EXTRA_ATTEMPT_COUNT_MAX = 2;

/**
 * A lane's two sessions. The second connects only after a timeout or an overdue renewal on the first, because a client
 * cannot distinguish a slow server from a dead connection. If both have timed out, nothing more is sent.
 */
export class Sessions {
  readonly #host: SessionHost;
  readonly #sessions: readonly Session[];
  readonly #connectors: readonly Connector[];
  #extraAttemptCount = 0;
  #onReleased: (() => void) | undefined;

  constructor(host: SessionHost, connector: () => Connector) {
    this.#host = host;
    this.#connectors = [connector(), connector()];
    this.#sessions = this.#connectors.map((own) => new Session(host, own));
  }

  /** Returns a session that can take a statement now, preferably one that is connected. */
  free(): Session | undefined {
    const free = this.#sessions.filter(({ isReserved }) => !isReserved);
    const connected = free.find(({ isConnected }) => isConnected);
    if (connected !== undefined) return connected;
    const isSecond = free.length < this.#sessions.length;
    const isPoolShort = isSecond && (this.#host.store.unusedConnectionCount?.() ?? 2) < 2;
    return isPoolShort ? undefined : free[0];
  }

  /**
   * A handshake that began during an outage may never end, and `connectTimeoutMs` can outlast a lease. A pool
   * opens its own sockets, so another attempt would not help it.
   */
  repeatSilentHandshake(): void {
    if (this.#host.store.isPooled || this.#extraAttemptCount >= EXTRA_ATTEMPT_COUNT_MAX) return;
    const races = this.#connectors.flatMap(({ race }) => race ?? []);
    if (races.length === 0 || races.some(({ waitedMs }) => waitedMs < HANDSHAKE_MS)) return;
    this.#extraAttemptCount += 1;
    races[0]?.addAttempt();
  }

  /** Waits for a timed-out statement to end, for at most `commandTimeoutMs`. Calls must not overlap. */
  async nextFree(onTimeout: (error: LockError) => void): Promise<Session | undefined> {
    const { store, limits } = this.#host;
    const released = new Promise<void>((resolve) => {
      this.#onReleased = resolve;
    });
    await limits.command.within(released, () =>
      onTimeout(timeoutError(store, limits.command.limitMs)),
    );
    return this.free();
  }

  /** Ends a reservation. Once statements complete in time again, one connection is enough. */
  release(session: Session): void {
    if (session.isConnected && !session.hasTimedOut && !this.#host.store.concurrency) {
      for (const other of this.#sessions) if (other !== session) other.disconnect();
      this.#extraAttemptCount = 0;
    }
    session.unreserve();
    this.#onReleased?.();
    this.#onReleased = undefined;
  }

  /** Closes idle connections, or returns them to their pool. */
  disconnect(): void {
    for (const session of this.#sessions) session.disconnect();
  }

  close(): void {
    for (const session of this.#sessions) session.close();
  }
}
