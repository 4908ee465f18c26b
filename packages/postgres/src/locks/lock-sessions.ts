import { LockError } from "@holdfast/core";
import type { TimeLimit } from "@holdfast/core/provider";
import { closedError, redactedMessage } from "@holdfast/core/provider";
import type { ConnectionBudget } from "../driver/connection-budget.ts";
import { inTime, type Session } from "../driver/session.ts";
import type { PostgresSettings } from "../postgres-options.ts";
import { hasNoWaiters, isOpen, TRUE } from "../protocol/sql.ts";
import type { Wanted } from "./held-lock.ts";
import { LockSession } from "./lock-session.ts";

/** The maximum number of lock sessions. Each serves one TTL class. */
const CLASS_COUNT_MAX = 8;
/**
 * The TTL class of a session opened for control queries. It matches the default TTL, so locks can reuse the
 * session.
 */
const CONTROL_CLASS_MS = 16_000;

interface Host {
  readonly settings: PostgresSettings;
  readonly budget: ConnectionBudget;
  readonly answers: TimeLimit;
  /** Whether waiters need a session even if it holds no locks. */
  isNeeded(): boolean;
  /** Called for each new session before it is used. */
  opened(session: Session, validMs: () => number): void;
}

/** The non-blocking sessions that hold locks, opened on first use. */
export class LockSessions {
  readonly #host: Host;
  readonly #countMax: number;
  readonly #byClass = new Map<number, LockSession>();
  readonly #opening = new Map<number, Promise<LockSession>>();
  /** Replaced sessions and their TTL classes, oldest first. They may still hold locks. */
  readonly #retired = new Map<LockSession, number>();
  /** The checks for waiters that are in flight, by key. */
  readonly #checks = new Map<string, Promise<boolean>>();
  #isClosed = false;

  constructor(host: Host) {
    this.#host = host;
    const half = Math.floor(host.settings.connectionCountMax / 2);
    this.#countMax = Math.min(CLASS_COUNT_MAX, Math.max(1, half));
  }

  /** True if a lock session is open or opening, so no connection needs to be reserved for one. */
  get isOpen(): boolean {
    return this.#live().length > 0 || this.#opening.size > 0;
  }

  /** True if the server appears to be failing. Requests then wait only the command timeout for a session. */
  get isInOutage(): boolean {
    const sessions = [...this.#byClass.values(), ...this.#retired.keys()];
    return this.#host.budget.hasFailedRecently || sessions.some((lock) => lock.isUnresponsive);
  }

  /** Returns the session of a TTL class if it is usable now. */
  ready(classMs: number): LockSession | undefined {
    const lock = this.#byClass.get(classMs);
    if (lock === undefined || lock.session.isEnded || lock.isUnresponsive) return undefined;
    return lock;
  }

  /**
   * Returns a session for a TTL class, opening one if needed. Rejects with a `LockError` whose outcome is
   * `not-applied`.
   */
  async get(classMs: number): Promise<LockSession> {
    const ready = this.ready(classMs);
    if (ready !== undefined) return ready;
    if (this.#isClosed) throw closedError("postgres");
    this.#prune();
    const recovered = this.#reinstate(classMs);
    if (recovered !== undefined) return recovered;
    const opening = this.#opening.get(classMs);
    if (opening !== undefined) return await opening;
    if (this.#mayOpen()) return await this.#open(classMs);
    const shared = this.#shared(classMs);
    if (shared === undefined) return await this.#next(classMs);
    if (shared.validMs < classMs) await this.#raise(shared, classMs);
    return shared;
  }

  /** True if this is a lock session whose statement is overdue. */
  isUnresponsive(session: Session): boolean {
    const sessions = [...this.#byClass.values(), ...this.#retired.keys()];
    return sessions.some((lock) => lock.session === session && lock.isUnresponsive);
  }

  /** Returns any open, responsive session. */
  any(): LockSession | undefined {
    return this.#isClosed ? undefined : this.#live().find((lock) => !lock.isUnresponsive);
  }

  /** Returns a session for control queries, such as cancellation and inspection. */
  control(): Promise<LockSession> {
    const any = this.any();
    return any === undefined ? this.get(CONTROL_CLASS_MS) : Promise.resolve(any);
  }

  /**
   * Resolves true if no request is waiting for a lock that `sharer` holds in shared mode. The server always
   * grants a lock to a session that already holds it, so the check runs on another session. If none is
   * available, it scans `pg_locks`.
   */
  async #isOpen({ key, hasGate = false }: Wanted, sharer: LockSession): Promise<boolean> {
    const other = await this.#sessionWithout(key);
    const asked = other?.query(isOpen(key, hasGate)) ?? sharer.query(hasNoWaiters(key, hasGate));
    const { result } = await inTime(this.#host.answers, asked);
    return result.rows[0]?.[0] === TRUE;
  }

  /** Lets concurrent requests for a key share one check, instead of sending a statement each. */
  #isOpenCoalesced(wanted: Wanted, sharer: LockSession): Promise<boolean> {
    if (wanted.hasGate) return this.#isOpen(wanted, sharer);
    const { key } = wanted;
    const check =
      this.#checks.get(key) ?? this.#isOpen(wanted, sharer).finally(() => this.#checks.delete(key));
    this.#checks.set(key, check);
    return check;
  }

  /** Returns a session that does not hold this shared lock, opening one if the budget allows. */
  async #sessionWithout(key: string): Promise<LockSession | undefined> {
    const isBeside = (lock: LockSession): boolean => !lock.isUnresponsive && !lock.isSharing(key);
    const present = this.#live().find(isBeside);
    if (present !== undefined) return present;
    let classMs = CONTROL_CLASS_MS;
    while (this.#byClass.has(classMs)) classMs *= 2;
    const opening =
      this.#opening.get(classMs) ?? (this.#mayOpen() ? this.#open(classMs) : undefined);
    return await opening?.catch(() => undefined);
  }

  /** Closes the sessions that hold no locks and have not been used for `unusedMs`. */
  closeUnused(unusedMs: number): void {
    for (const lock of this.#live()) lock.closeIfUnused(unusedMs);
  }

  close(): void {
    this.#isClosed = true;
    for (const lock of [...this.#byClass.values(), ...this.#retired.keys()]) lock.stop();
  }

  #live(): LockSession[] {
    return [...this.#byClass.values()].filter(({ session }) => !session.isEnded);
  }

  /** Drops ended sessions and retires unresponsive ones, which keep their locks but take no new requests. */
  #prune(): void {
    for (const old of this.#retired.keys()) if (old.session.isEnded) this.#retired.delete(old);
    for (const [classMs, lock] of this.#byClass) {
      if (lock.session.isEnded || lock.isUnresponsive) this.#retire(classMs);
    }
  }

  #retire(classMs: number): void {
    const lock = this.#byClass.get(classMs);
    this.#byClass.delete(classMs);
    if (lock === undefined || lock.session.isEnded) return;
    lock.setRetired(true);
    this.#retired.set(lock, classMs);
  }

  /**
   * Uses a retired session again if it has responded since. When the server or this process is overloaded, a new
   * session is slower still, so replacing every slow session would prevent recovery.
   */
  #reinstate(classMs: number): LockSession | undefined {
    if (this.#isFull && !this.#opening.has(classMs)) return undefined;
    for (const [lock, retiredClassMs] of this.#retired) {
      if (retiredClassMs !== classMs || lock.isUnresponsive) continue;
      this.#retired.delete(lock);
      lock.setRetired(false);
      this.#byClass.set(classMs, lock);
      return lock;
    }
    return undefined;
  }

  get #isFull(): boolean {
    return this.#live().length + this.#opening.size >= this.#countMax;
  }

  #mayOpen(): boolean {
    return !this.#isFull && this.#host.budget.left > 0;
  }

  /** Chooses an existing session when no more can be opened: the next longer TTL class, or else the longest. */
  #shared(classMs: number): LockSession | undefined {
    const live = this.#live().sort((one, other) => one.validMs - other.validMs);
    return live.find(({ validMs }) => validMs >= classMs) ?? live.at(-1);
  }

  /** Used when no session is usable: waits for one that is opening, or frees a connection and opens one. */
  async #next(classMs: number): Promise<LockSession> {
    const [opening] = this.#opening.values();
    if (opening !== undefined) await opening;
    else if (!this.#makeRoom()) return await this.#open(classMs);
    // Start again, because the end of a destroyed session can itself open one.
    return await this.get(classMs);
  }

  /**
   * Frees a connection by destroying the oldest retired session, preferably one that is still unresponsive. Its locks
   * are lost. Returns false if there is no such session.
   */
  #makeRoom(): boolean {
    const open = [...this.#retired.keys()].filter(({ session }) => !session.isEnded);
    const lock = open.find(({ isUnresponsive }) => isUnresponsive) ?? open[0];
    if (lock === undefined) return false;
    this.#retired.delete(lock);
    lock.session.destroy("silent, and its connection is needed");
    return true;
  }

  async #raise(lock: LockSession, classMs: number): Promise<void> {
    try {
      await lock.raise(classMs);
    } catch (cause) {
      const message = `postgres: could not raise the session's idle timeout to ${classMs} ms: ${redactedMessage(cause)}`;
      throw new LockError("BACKEND_UNAVAILABLE", message, { cause });
    }
  }

  #open(classMs: number): Promise<LockSession> {
    const opening = this.#opened(classMs).finally(() => this.#opening.delete(classMs));
    this.#opening.set(classMs, opening);
    return opening;
  }

  async #opened(classMs: number): Promise<LockSession> {
    const { budget, settings, answers, isNeeded, opened } = this.#host;
    const session = await budget.open(classMs);
    const isOpen = (wanted: Wanted, sharer: LockSession): Promise<boolean> =>
      this.#isOpenCoalesced(wanted, sharer);
    const lock = new LockSession(session, settings, {
      validMs: classMs,
      answers,
      isNeeded,
      isOpen,
    });
    opened(session, () => lock.validMs);
    if (this.#isClosed) {
      lock.stop();
      await session.close();
      throw closedError("postgres");
    }
    // A session may have been reinstated while this one was opening.
    this.#retire(classMs);
    this.#byClass.set(classMs, lock);
    return lock;
  }
}
