import type { Clock, LockError, Outcome, Timer } from "@holdfast/core";
import {
  type AcquireRequest,
  faultError,
  type Grant,
  type Refusal,
  type TimeLimit,
} from "@holdfast/core/provider";
import { faultAt, noAnswer, notOpened, type PostgresFault } from "../protocol/classify-error.ts";
import type { Permits } from "../protocol/permits.ts";
import type { AdvisoryMode } from "../protocol/sql.ts";
import { aborted, grantOf, tokenOf } from "./grant.ts";
import type { HeldLock } from "./held-lock.ts";
import type { LockSession } from "./lock-session.ts";
import type { LockSessions } from "./lock-sessions.ts";
import type { LockTable } from "./lock-table.ts";
import type { TryCall } from "./try-call.ts";

/** The parts of the provider that an attempt uses. */
export interface AttemptHost {
  readonly address: string | undefined;
  readonly clock: Clock;
  readonly table: LockTable;
  readonly sessions: LockSessions;
  readonly answers: TimeLimit;
  /** Returns an error if this lock would exceed the provider's share of the server's lock table. */
  limitError(lock: HeldLock): LockError | undefined;
  /** Releases a held lock. */
  startRelease(lock: HeldLock): void;
}

interface Settle {
  readonly resolve: (answer: Grant | Refusal) => void;
  readonly reject: (error: LockError) => void;
}

const HELD: Refusal = { granted: false, why: "held" };

/**
 * One non-blocking attempt on a key already claimed in the local table. It ends on a response, timeout,
 * abort or release.
 */
export class AdvisoryAttempt implements TryCall {
  readonly key: string;
  readonly way: AdvisoryMode;
  readonly permits: Permits | undefined;
  isSent = false;
  isSettled = false;
  readonly #lock: HeldLock;
  readonly #host: AttemptHost;
  readonly #request: AcquireRequest;
  readonly #settle: Settle;
  #limit: Timer | undefined;

  private constructor(host: AttemptHost, asked: [HeldLock, AcquireRequest], settle: Settle) {
    [this.#lock, this.#request] = asked;
    this.#host = host;
    this.#settle = settle;
    this.key = this.#lock.key;
    this.way = this.#lock.way;
    this.permits = this.#lock.permits;
  }

  static make(
    host: AttemptHost,
    lock: HeldLock,
    request: AcquireRequest & { readonly classMs: number },
  ): Promise<Grant | Refusal> {
    return new Promise((resolve, reject) => {
      new AdvisoryAttempt(host, [lock, request], { resolve, reject }).#begin(request.classMs);
    });
  }

  get isCancelled(): boolean {
    return this.isSettled;
  }

  answered(position: string | null, sentAtMs: number, host: LockSession): void {
    const lock = this.#lock;
    if (position === null) {
      this.#host.table.end(lock, "absent");
      if (!this.isSettled) this.#done(() => this.#settle.resolve(HELD));
      return;
    }
    const { fault } = host.session;
    // An expired grant is harmless, and core repeats its request. A fault would report a blocked event loop as an outage.
    if (fault !== undefined && this.#host.clock.monotonicMs() < sentAtMs + host.validMs) {
      this.failed(fault);
      return;
    }
    this.#host.table.grant(lock, host, tokenOf(position, host.session.facts.timeline));
    if (lock.isUnwanted) {
      this.#host.startRelease(lock);
      this.#fail(aborted(lock, "unknown"));
    } else {
      this.#done(() => this.#settle.resolve(grantOf(lock, host, sentAtMs)));
    }
  }

  failed(fault: PostgresFault): void {
    const outcome = this.isSent && !fault.isAnswer ? "unknown" : "not-applied";
    this.#host.table.end(this.#lock, outcome === "unknown" ? "unknown" : "absent");
    this.#fail(
      faultError("postgres", faultAt(this.#host.address, fault), {
        outcome,
        lockName: this.#lock.name,
      }),
    );
  }

  /**
   * Starts or restarts the command timeout, so that connecting does not use up the time allowed for the
   * response. Except in an outage, only `connectTimeoutMs` limits the wait for a new session.
   */
  #startLimit(): void {
    const { answers } = this.#host;
    this.#limit?.cancel();
    this.#limit = answers.start(() => {
      const fault = noAnswer(`no response within ${answers.limitMs} ms (commandTimeoutMs)`);
      const { name: lockName } = this.#lock;
      this.#giveUp((outcome) =>
        faultError("postgres", faultAt(this.#host.address, fault), { outcome, lockName }),
      );
    });
  }

  #begin(classMs: number): void {
    const { sessions } = this.#host;
    this.#lock.withdraw = this.#onAbort;
    this.#request.signal?.addEventListener("abort", this.#onAbort);
    const ready = sessions.ready(classMs);
    if (ready !== undefined) {
      this.#startLimit();
      ready.try(this);
      return;
    }
    if (sessions.isInOutage) this.#startLimit();
    sessions.get(classMs).then(
      (session) => {
        if (this.isSettled) return;
        // The size of the server's lock table is known only after a session has opened.
        const limitError = this.#host.limitError(this.#lock);
        if (limitError !== undefined) return this.#notOpened(limitError);
        this.#startLimit();
        session.try(this);
      },
      (error: unknown) => this.#notOpened(error),
    );
  }

  readonly #onAbort = (): void => {
    this.#giveUp((outcome) => aborted(this.#lock, outcome));
  };

  #notOpened(error: unknown): void {
    this.#host.table.end(this.#lock, "absent");
    this.#fail(notOpened(error, this.#lock.name));
  }

  /** Rejects immediately. A statement already sent still completes, and a late grant is released. */
  #giveUp(error: (outcome: Outcome) => LockError): void {
    if (this.isSettled) return;
    this.#lock.isUnwanted = true;
    if (!this.isSent) this.#host.table.end(this.#lock, "absent");
    // On a dead connection, the claim would refuse a free lock until the session is abandoned. If the statement is
    // only slow, the session releases its grant before it sends the next attempt.
    else this.#host.table.unclaim(this.#lock);
    this.#fail(error(this.isSent ? "unknown" : "not-applied"));
  }

  #fail(error: LockError): void {
    if (!this.isSettled) this.#done(() => this.#settle.reject(error));
  }

  #done(settle: () => void): void {
    this.isSettled = true;
    this.#limit?.cancel();
    this.#lock.withdraw = undefined;
    this.#request.signal?.removeEventListener("abort", this.#onAbort);
    settle();
  }
}
