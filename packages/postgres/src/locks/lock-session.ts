import type { Timer } from "@holdfast/core";
import { type Answer, type Session, StatementFault } from "../driver/session.ts";
import type { PostgresSettings } from "../postgres-options.ts";
import type { PostgresFault } from "../protocol/classify-error.ts";
import { type Entry, enter, leave } from "../protocol/permit-sql.ts";
import { type Permits, permitKey } from "../protocol/permits.ts";
import {
  type AdvisoryMode,
  HEARTBEAT,
  type Lock,
  setIdleTimeout,
  TRUE,
  tryLocks,
  unlocks,
} from "../protocol/sql.ts";
import type { PostgresStatement } from "../protocol/statement.ts";
import type { LockHost, Wanted } from "./held-lock.ts";
import { SharedHolders } from "./shared-holders.ts";
import { BATCH_MAX, groupByKey, type TryCall, takeBatch } from "./try-call.ts";

interface UnlockCall extends Lock {
  readonly resolve: (had: boolean) => void;
  readonly reject: (error: StatementFault) => void;
}

interface Waiting<Value> {
  readonly resolve: (value: Value) => void;
  readonly reject: (error: StatementFault) => void;
}

interface SessionHost {
  /** The idle timeout that the session was opened with. */
  readonly validMs: number;
  /** Whether waiters need the session even if it holds no locks. */
  isNeeded(): boolean;
  /**
   * Resolves true if no request is waiting for a lock that this session holds in shared mode. Rejects with a
   * `StatementFault`.
   */
  isOpen(wanted: Wanted, sharer: LockSession): Promise<boolean>;
}

/** The result of a shared request. The position is null if the request was refused. */
type Entered = readonly [position: string | null, sentAtMs: number];

/** The maximum number of attempts at an unlock, which a cancellation meant for another statement can interrupt. */
const UNLOCK_TRY_COUNT_MAX = 3;
/** How long a session without locks stays open after its last use. */
const KEEP_WARM_MS = 30_000;

/**
 * The session that holds the locks of one TTL class. It never blocks on a lock. A session runs one statement
 * at a time, so a call is sent immediately if the session is idle and is otherwise batched into the next
 * statement.
 */
export class LockSession implements LockHost {
  readonly session: Session;
  readonly #settings: PostgresSettings;
  readonly #host: SessionHost;
  #validMs: number;
  #raised: Promise<void> = Promise.resolve();
  #isRetired = false;
  #heldCount = 0;
  #isBusy = false;
  #isQueryNext = true;
  #usedAtMs: number;
  readonly #tries: TryCall[] = [];
  readonly #unlocks: UnlockCall[] = [];
  #proofs: Waiting<number>[] = [];
  readonly #sharedHolders = new SharedHolders();
  readonly #queries: (Waiting<Answer> & { readonly statement: PostgresStatement })[] = [];
  #timer: Timer | undefined;

  constructor(session: Session, settings: PostgresSettings, host: SessionHost) {
    this.session = session;
    this.#settings = settings;
    this.#host = host;
    this.#validMs = host.validMs;
    this.#usedAtMs = settings.clock.monotonicMs();
    session.onEnd((fault) => this.#ended(fault));
    this.#arm();
  }

  get validMs(): number {
    return this.#validMs;
  }

  /** True if the current statement has had no response for longer than the command timeout. */
  get isUnresponsive(): boolean {
    if (!this.session.isBusy) return false;
    const { clock, commandTimeoutMs } = this.#settings;
    return clock.monotonicMs() - this.session.sentAtMs > commandTimeoutMs;
  }

  /** Marks the session to be closed as soon as its locks are released. */
  retire(): void {
    this.#isRetired = true;
  }

  try(call: TryCall): void {
    if (this.#hasJoined(call)) return;
    this.#tries.push(call);
    this.#pump();
  }

  /** Whether this session holds the lock in shared mode. */
  isSharing(key: string): boolean {
    return this.#sharedHolders.has(key);
  }

  /**
   * Releases one holder's lock and permits. A shared advisory lock stays held until its last local holder
   * releases it.
   */
  unlock({ key, way, permits }: Wanted): Promise<boolean> {
    const isLast = way === "alone" || this.#sharedHolders.leave(key, permits);
    const had = isLast ? this.#unlock(key, way) : Promise.resolve(true);
    const taken = permits?.taken.map((permit) => this.#unlock(permitKey(key, permit), "alone"));
    if (permits !== undefined) permits.taken = [];
    this.#pump();
    if (taken === undefined) return had;
    return Promise.all([had, ...taken]).then((answers) => answers.every(Boolean));
  }

  #unlock(key: string, way: AdvisoryMode): Promise<boolean> {
    return new Promise((resolve, reject) => {
      this.#unlocks.push({ key, way, resolve, reject });
    });
  }

  prove(): Promise<number> {
    return new Promise((resolve, reject) => {
      this.#proofs.push({ resolve, reject });
      this.#pump();
    });
  }

  /** Runs any other statement. The statement must not block on the server. */
  query(statement: PostgresStatement): Promise<Answer> {
    return new Promise((resolve, reject) => {
      this.#queries.push({ statement, resolve, reject });
      this.#pump();
    });
  }

  /** Raises the idle timeout. Calls are serialized so that a smaller value never overwrites a larger one. */
  raise(validMs: number): Promise<void> {
    const raised = this.#raised.then(() => this.#raise(validMs));
    this.#raised = raised.catch(() => undefined);
    return raised;
  }

  async #raise(validMs: number): Promise<void> {
    if (validMs <= this.#validMs) return;
    if (this.session.facts.hasIdleTimeout) await this.query(setIdleTimeout(validMs));
    this.#validMs = validMs;
  }

  stop(): void {
    this.#timer?.cancel();
  }

  /**
   * Adds a reader to a shared lock that this session already holds. That takes only a heartbeat and a check
   * for waiters.
   */
  #hasJoined(call: TryCall): boolean {
    const { key, way, permits } = call;
    const isReader = way === "shared" && permits === undefined;
    const position = isReader ? this.#sharedHolders.join(key) : undefined;
    if (position === undefined) return false;
    call.isSent = true;
    const entering = this.prove().then((sentAtMs): Entered => [position, sentAtMs]);
    void this.#join(call, entering);
    return true;
  }

  /**
   * Settles a shared request. The server lets a session that already holds the lock overtake waiters, so
   * this checks for them.
   */
  async #join(call: TryCall, entering: Promise<Entered>, isInside = true): Promise<void> {
    const asked = Promise.all([entering, !isInside || this.#host.isOpen(call, this)]);
    const answer = await asked.catch((error: StatementFault) => error);
    const [[position, sentAtMs], isOpen] = answer instanceof Error ? [[null, 0], false] : answer;
    // The session may have ended after its heartbeat, during the check on the other session.
    const fault = answer instanceof Error ? answer.fault : this.session.fault;
    const isGranted = position !== null && call.permits?.taken.length !== 0;
    const isIn = isGranted && isOpen && fault === undefined;
    if (!isIn && isInside) {
      // Wait for the response so that permits granted late are released too.
      await entering.catch(() => undefined);
      await this.unlock(call).catch(() => undefined);
    }
    if (fault === undefined) call.answered(isIn ? position : null, sentAtMs, this);
    else call.failed(fault);
  }

  /**
   * Sends the next statement. Releases go before acquisitions, which may depend on them. Other queries, such
   * as cancellations, get every second turn so that lock traffic cannot starve them.
   */
  #pump(): void {
    if (this.#isBusy) return;
    const { fault } = this.session;
    const isQueryNext = this.#isQueryNext;
    this.#isQueryNext = true;
    if (fault !== undefined) this.#refuseAll(fault);
    else if (isQueryNext && this.#queries.length > 0) this.#sendQuery();
    else if (this.#unlocks.length > 0) this.#sendUnlocks(this.#unlocks.splice(0, BATCH_MAX), 1);
    else if (this.#tries.length > 0) this.#sendTries();
    else if (this.#queries.length > 0) this.#sendQuery();
    else if (this.#proofs.length > 0) this.#sendProof();
  }

  /** Sends a statement. Its response also serves every heartbeat that was requested before the send. */
  #send(
    statement: PostgresStatement,
    onAnswer: (answer: Answer) => void,
    onFault: (error: StatementFault) => void,
  ): void {
    const proofs = this.#proofs;
    this.#proofs = [];
    this.#isBusy = true;
    this.session.run(statement).then(
      (answer) => {
        this.#isBusy = false;
        for (const proof of proofs) proof.resolve(answer.sentAtMs);
        onAnswer(answer);
        this.#pump();
      },
      (error: StatementFault) => {
        this.#isBusy = false;
        // An error response also restarts the idle timeout.
        for (const proof of proofs) {
          if (error.fault.isAnswer) proof.resolve(this.session.provenAtMs);
          else proof.reject(error);
        }
        onFault(error);
        this.#pump();
      },
    );
  }

  #sendTries(): void {
    const batch = takeBatch(this.#tries).filter(({ isCancelled }) => !isCancelled);
    for (const call of batch) call.isSent = true;
    const [first] = batch;
    if (first?.permits !== undefined) {
      this.#sendEntries(batch, first, first.permits);
      return;
    }
    const way = first?.way ?? "alone";
    const unjoined = batch.filter((call) => !this.#hasJoined(call));
    const groups = way === "alone" ? batch.map((call) => [call]) : groupByKey(unjoined);
    if (groups.length === 0) {
      this.#pump();
      return;
    }
    this.#usedAtMs = this.#settings.clock.monotonicMs();
    const keys = groups.map(([call]) => call?.key ?? "");
    this.#send(
      tryLocks(keys, way, this.session.facts.minting),
      ({ result, sentAtMs }) => {
        for (const [index, calls] of groups.entries()) {
          const position = result.rows[index]?.[0] as string | null;
          if (position !== null) this.#heldCount += 1;
          if (position !== null && way === "shared") {
            this.#sharedHolders.begin(keys[index] ?? "", position, calls.length);
          }
          for (const call of calls) call.answered(position, sentAtMs, this);
        }
      },
      (error) =>
        this.#undo(unlocks(keys.map((key) => ({ key, way }))), error, () => {
          for (const call of groups.flat()) call.failed(error.fault);
        }),
    );
  }

  /** Sends identical semaphore requests in one statement. */
  #sendEntries(
    calls: readonly TryCall[],
    { key, hasGate = false }: Wanted,
    permits: Permits,
  ): void {
    const holders = this.#sharedHolders;
    const others = holders.permitsOf(key);
    const requestCount = calls.length;
    const isInside = holders.join(key, requestCount) !== undefined;
    const entry: Entry = { key, permits, requestCount, hasGate, others, isInside };
    const entering = new Promise<Entered>((resolve, reject) => {
      this.#send(
        enter(entry, this.session.facts.minting),
        ({ result, sentAtMs }) => {
          const [position, granted] = result.rows[0] as [string | null, string];
          if (position !== null) {
            const numbers = granted.slice(1, -1).split(",");
            const requests = calls.flatMap((call) => call.permits ?? []);
            if (!isInside) holders.begin(key, position, numbers.length / permits.units);
            holders.assignPermits(key, requests, numbers);
            this.#heldCount += numbers.length + Number(!isInside);
          }
          resolve([position, sentAtMs]);
        },
        (error) => this.#undo(leave(entry), error, () => reject(error)),
      );
    });
    for (const call of calls) void this.#join(call, entering, isInside);
  }

  /** Releases the locks that a statement acquired before it failed. Session-level advisory locks survive a rollback. */
  #undo(undo: PostgresStatement, { fault }: StatementFault, notify: () => void): void {
    if (!fault.isAnswer) {
      notify();
      return;
    }
    this.#send(undo, notify, () => {
      this.session.destroy("the locks of a failed statement could not be released");
      notify();
    });
  }

  #sendUnlocks(batch: readonly UnlockCall[], tryCount: number): void {
    this.#send(
      unlocks(batch),
      ({ result }) => {
        this.#usedAtMs = this.#settings.clock.monotonicMs();
        this.#heldCount -= batch.length;
        for (const [index, call] of batch.entries()) {
          // On a retry, treat a missing lock as released: the interrupted attempt has already unlocked it.
          call.resolve(tryCount > 1 || result.rows[index]?.[0] === TRUE);
        }
      },
      (error) => {
        if (error.fault.isAnswer && tryCount < UNLOCK_TRY_COUNT_MAX) {
          return this.#sendUnlocks(batch, tryCount + 1);
        }
        this.session.destroy("a lock could not be released");
        for (const call of batch) call.reject(error);
      },
    );
  }

  #sendQuery(): void {
    const call = this.#queries.shift();
    this.#usedAtMs = this.#settings.clock.monotonicMs();
    this.#isQueryNext = false;
    if (call !== undefined) this.#send(call.statement, call.resolve, call.reject);
  }

  #sendProof(): void {
    const ignore = (): void => {};
    this.#send(HEARTBEAT, ignore, ignore);
  }

  #ended(fault: PostgresFault): void {
    this.stop();
    this.#refuseAll(fault);
  }

  #refuseAll(fault: PostgresFault): void {
    for (const call of this.#tries.splice(0)) call.failed(fault);
    const unsent = [
      ...this.#unlocks.splice(0),
      ...this.#queries.splice(0),
      ...this.#proofs.splice(0),
    ];
    for (const { reject } of unsent) reject(new StatementFault(fault));
  }

  #arm(): void {
    const { clock } = this.#settings;
    this.#timer = clock.setTimer(this.#validMs / 3, () => this.#tick(), { ref: false });
  }

  /** Closes the session if it is unresponsive or unused, and keeps it alive if it is still needed. */
  #tick(isSuspect = false): void {
    const { session } = this;
    const { clock } = this.#settings;
    const nowMs = clock.monotonicMs();
    if (session.isBusy && nowMs - session.provenAtMs >= this.#validMs) {
      if (isSuspect) session.destroy("the server did not respond within the TTL");
      // After a blocked event loop the response may be unread in the socket, because timers run before I/O.
      else this.#timer = clock.setTimer(0, () => this.#tick(true), { ref: false });
      return;
    }
    if (!session.isBusy && this.#heldCount === 0) {
      const isCold = this.#isRetired || nowMs - this.#usedAtMs >= KEEP_WARM_MS;
      if (isCold && !this.#host.isNeeded()) return void session.close();
      this.prove().catch(() => undefined);
    }
    this.#arm();
  }
}
