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
  /** Whether a caller relies on a lock of this session. A lock that is being released does not count. */
  hasHolders(session: Session): boolean;
  /** The LISTEN commands that each new session runs. */
  listenText(): string;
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

  /** Resolves when the sessions that are opening now have opened or failed. */
  async whileOpening(): Promise<void> {
    await Promise.allSettled(this.#opening.values());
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
    return await (this.#shared(this.#live(), classMs) ?? this.#next(classMs));
  }

  /** True if this is a lock session whose statement has timed out. */
  isUnresponsive(session: Session): boolean {
    const sessions = [...this.#byClass.values(), ...this.#retired.keys()];
    return sessions.some((lock) => lock.session === session && lock.isUnresponsive);
  }

  /** Returns the responsive session that has responded most recently, because idle connections can be dead. */
  any(): LockSession | undefined {
    const responsive = this.#isClosed ? [] : this.#live().filter((lock) => !lock.isUnresponsive);
    return responsive.sort((one, other) => other.session.provenAtMs - one.session.provenAtMs)[0];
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
  #shared(locks: LockSession[], classMs: number): Promise<LockSession> | undefined {
    locks.sort((one, other) => one.validMs - other.validMs);
    const lock = locks.find(({ validMs }) => validMs >= classMs) ?? locks.at(-1);
    return lock && this.#raise(lock, classMs);
  }

  /**
   * Used when no session is usable: waits for one that is opening, or frees the connection of a retired session. If all
   * of those have holders, the request queues on one of them, because the server may only be slow.
   */
  async #next(classMs: number): Promise<LockSession> {
    const [opening] = this.#opening.values();
    const retired = [...this.#retired.keys()];
    const spares = retired.filter(({ session }) => !this.#host.hasHolders(session));
    const spare = spares.find(({ isUnresponsive }) => isUnresponsive) ?? spares[0];
    if (opening !== undefined) await opening;
    else if (spare !== undefined) spare.session.destroy("silent, and its connection is needed");
    else return await (this.#shared(retired, classMs) ?? this.#open(classMs));
    // Start again, because the end of a destroyed session can itself open one.
    return await this.get(classMs);
  }

  /** Makes another session respond, which shows whether this timed-out session is silent. */
  async #probeBeside({ session }: LockSession, classMs: number): Promise<void> {
    const { sentAtMs } = session;
    if (!session.isBusy || this.#host.hasHolders(session)) return;
    const other = await this.get(classMs);
    if (other.session.provenAtMs <= sentAtMs) await other.prove();
    this.#endSilent(other.session);
  }

  /**
   * Ends the timed-out sessions without holders, so that their requests fail and the server can free what they have
   * acquired. A session is ended only if `healthy` has responded to a later statement. On a server that is only slow,
   * the late response usually arrives first.
   */
  #endSilent(healthy: Session): void {
    for (const { session, isUnresponsive } of this.#retired.keys()) {
      const isSilent = isUnresponsive && session.isBusy && session.sentAtMs < healthy.provenAtMs;
      if (isSilent && !this.#host.hasHolders(session)) {
        session.destroy("the server did not respond on this connection");
      }
    }
  }

  async #raise(lock: LockSession, classMs: number): Promise<LockSession> {
    try {
      if (lock.validMs < classMs) await lock.raise(classMs);
      return lock;
    } catch (cause) {
      const message = `postgres: could not raise the session's timeouts to ${classMs} ms: ${redactedMessage(cause)}`;
      throw new LockError("BACKEND_UNAVAILABLE", message, { cause });
    }
  }

  #open(classMs: number): Promise<LockSession> {
    const opening = this.#opened(classMs).finally(() => this.#opening.delete(classMs));
    this.#opening.set(classMs, opening);
    return opening;
  }

  async #opened(classMs: number): Promise<LockSession> {
    const { budget, settings, answers, isNeeded, listenText, opened } = this.#host;
    const session = await budget.open({ validMs: classMs, listen: listenText() });
    const isOpen = (wanted: Wanted, sharer: LockSession): Promise<boolean> =>
      this.#isOpenCoalesced(wanted, sharer);
    const lock = new LockSession(session, settings, {
      validMs: classMs,
      answers,
      isNeeded,
      isOpen,
      onResponse: () => {
        budget.isSilent = false;
        if (this.#retired.size > 0) this.#endSilent(session);
      },
      onTimeout: (silent) => {
        budget.isSilent = true;
        // If the probe fails, the next response on another lock session or the idle timer ends this one.
        this.#probeBeside(silent, classMs).catch(() => undefined);
      },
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
