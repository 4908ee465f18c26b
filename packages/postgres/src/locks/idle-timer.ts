import type { Clock, Timer } from "@holdfast/core";
import type { Session } from "../driver/session.ts";

interface IdleHost {
  readonly session: Session;
  /** The session's current idle timeout. */
  readonly validMs: number;
  readonly hasLocks: boolean;
  /** Sends a heartbeat. */
  prove(): Promise<number>;
}

/** How long a session without locks stays open after its last use. */
const KEEP_WARM_MS = 30_000;

/** Closes a lock session that is unresponsive or unused, and keeps an idle session alive while it is still needed. */
export class IdleTimer {
  /** If true, the session is closed at the first check that finds it unused. */
  isRetired = false;
  readonly #host: IdleHost;
  readonly #clock: Clock;
  readonly #isNeeded: () => boolean;
  #usedAtMs: number;
  #timer: Timer | undefined;

  /** `isNeeded` returns true while waiters need the session even if it holds no locks. */
  constructor(host: IdleHost, clock: Clock, isNeeded: () => boolean) {
    this.#host = host;
    this.#clock = clock;
    this.#isNeeded = isNeeded;
    this.#usedAtMs = clock.monotonicMs();
    this.#arm();
  }

  noteUse(): void {
    this.#usedAtMs = this.#clock.monotonicMs();
  }

  /** Closes the session if it holds no locks and has not been used for `unusedMs`. */
  closeIfUnused(unusedMs: number): void {
    const { session, hasLocks } = this.#host;
    const isUnused = this.#clock.monotonicMs() - this.#usedAtMs >= unusedMs;
    if (isUnused && !session.isBusy && !hasLocks) void session.close();
  }

  stop(): void {
    this.#timer?.cancel();
  }

  #arm(): void {
    this.#timer = this.#clock.setTimer(this.#host.validMs / 3, () => this.#tick(), { ref: false });
  }

  #tick(isSuspect = false): void {
    const { session, validMs, hasLocks } = this.#host;
    const nowMs = this.#clock.monotonicMs();
    if (session.isBusy && nowMs - session.provenAtMs >= validMs) {
      if (isSuspect) session.destroy("the server did not respond within the TTL");
      // After a blocked event loop the response may be unread in the socket, because timers run before I/O.
      else this.#timer = this.#clock.setTimer(0, () => this.#tick(true), { ref: false });
      return;
    }
    if (!session.isBusy && !hasLocks) {
      const isCold = this.isRetired || nowMs - this.#usedAtMs >= KEEP_WARM_MS;
      if (isCold && !this.#isNeeded()) return void session.close();
      this.#host.prove().catch(() => undefined);
    }
    this.#arm();
  }
}
