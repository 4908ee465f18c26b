import { LockError, type Timer } from "@holdfast/core";
import type { ConnectionBudget } from "../driver/connection-budget.ts";
import { tokenOf } from "../locks/grant.ts";
import type { HeldLock } from "../locks/held-lock.ts";
import type { LockSession } from "../locks/lock-session.ts";
import type { LockSessions } from "../locks/lock-sessions.ts";
import type { LockTable } from "../locks/lock-table.ts";
import type { TryCall } from "../locks/try-call.ts";
import type { PostgresSettings } from "../postgres-options.ts";
import type { SessionBacklog } from "./backlog.ts";
import type { Gates } from "./gates.ts";
import type { Wait } from "./wait.ts";
import { waitFault } from "./wait-errors.ts";

interface PollerHost {
  readonly settings: PostgresSettings;
  readonly table: LockTable;
  readonly sessions: LockSessions;
  readonly budget: ConnectionBudget;
  readonly backlog: SessionBacklog;
  readonly gates: Gates;
  startRelease(lock: HeldLock): void;
  /** Called if an attempt could not open a lock session. */
  notOpened(error: unknown): void;
  granted(lock: HeldLock): void;
  /** Called after each attempt, whatever its outcome. */
  tried(wait: Wait): void;
}

/** The polling interval for requests that have no session. */
const POLL_INTERVAL_MS = 100;
/** On a full server, whole fleets may have to poll. They do so less often, and close gates only once per period. */
const POLL_INTERVAL_FULL_MS = 750;
const GATE_PERIOD_FULL = 4;
/** The maximum number of requests polled per interval, in addition to those that hold a gate. */
export const TRY_COUNT_MAX = 64;

/** Polls the requests that have no session to wait on, with non-blocking attempts on the lock sessions. */
export class Poller {
  readonly #host: PollerHost;
  #roundCount = 0;
  #isClosed = false;
  #timer: Timer | undefined;

  constructor(host: PollerHost) {
    this.#host = host;
  }

  /** Polls the backlog at intervals until it is empty. */
  schedule(): void {
    if (this.#timer !== undefined || this.#isClosed) return;
    const { settings, budget, backlog, gates } = this.#host;
    const { isFull } = budget.server;
    const fraction = settings.random.fraction();
    const delayMs = isFull
      ? POLL_INTERVAL_FULL_MS + POLL_INTERVAL_MS * fraction
      : POLL_INTERVAL_MS * (0.5 + fraction);
    this.#timer = settings.clock.setTimer(delayMs, () => {
      this.#timer = undefined;
      this.#roundCount += 1;
      const waits = backlog.nextToPoll(TRY_COUNT_MAX);
      for (const wait of waits) void this.try(wait);
      if (!isFull || this.#roundCount % GATE_PERIOD_FULL === 0) void gates.close(waits);
      if (backlog.size > 0) this.schedule();
    });
  }

  close(): void {
    this.#isClosed = true;
    this.#timer?.cancel();
  }

  /** Makes one attempt for a request, unless another local request has claimed its lock. */
  async try(wait: Wait): Promise<void> {
    const { table, sessions, backlog, notOpened, startRelease, granted, tried } = this.#host;
    const { lock, classMs } = wait;
    if (!table.claim(lock)) return;
    wait.isTried = true;
    try {
      const session = await sessions.get(classMs).catch(notOpened);
      const grant = session && !wait.isOver ? await tryOn(session, wait) : undefined;
      if (!session || !grant) return table.unclaim(lock);
      const { fault, facts } = session.session;
      if (fault !== undefined) throw waitFault(lock, fault);
      backlog.delete(wait);
      table.grant(lock, session, tokenOf(grant.position, facts.timeline));
      if (lock.isUnwanted) startRelease(lock);
      else wait.granted(session, grant.sentAtMs);
      granted(lock);
    } catch (error) {
      table.unclaim(lock);
      if (!LockError.is(error)) throw error;
      if (error.outcome === "unknown") wait.isInDoubt = true;
    } finally {
      tried(wait);
    }
  }
}

interface Tried {
  readonly position: string;
  readonly sentAtMs: number;
}

/** Makes one non-blocking attempt. Resolves undefined if the lock is unavailable. Rejects with a `LockError`. */
function tryOn(session: LockSession, { lock }: Wait): Promise<Tried | undefined> {
  return new Promise((resolve, reject) => {
    const call: TryCall = {
      key: lock.key,
      way: lock.way,
      permits: lock.permits,
      hasGate: lock.hasGate,
      isCancelled: false,
      isSent: false,
      answered: (position, sentAtMs) => {
        resolve(position === null ? undefined : { position, sentAtMs });
      },
      failed: (fault) => {
        reject(waitFault(lock, fault, call.isSent));
      },
    };
    session.try(call);
  });
}
