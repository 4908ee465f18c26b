import type { StatementFault } from "../driver/session.ts";
import type { Entry } from "../protocol/permit-sql.ts";
import type { Permits } from "../protocol/permits.ts";
import type { LockHost, Wanted } from "./held-lock.ts";
import { SharedHolders } from "./shared-holders.ts";
import type { TryCall } from "./try-call.ts";

/** The result of a shared request. The position is null if the request was refused. */
export type Entered = readonly [position: string | null, sentAtMs: number];

/** Admits readers and semaphore holders to the shared advisory locks of one session. */
export class SharedAdmission {
  readonly holders: SharedHolders = new SharedHolders();
  readonly #host: LockHost;
  readonly #isOpen: (wanted: Wanted) => Promise<boolean>;

  /** `isOpen` resolves true if no request is waiting for a lock that the session holds in shared mode. */
  constructor(host: LockHost, isOpen: (wanted: Wanted) => Promise<boolean>) {
    this.#host = host;
    this.#isOpen = isOpen;
  }

  /**
   * Adds a reader to a shared lock that this session already holds. That takes only a heartbeat and a check
   * for waiters. Returns false if the call needs a statement of its own.
   */
  joinHeld(call: TryCall): boolean {
    const { key, way, permits } = call;
    const isReader = way === "shared" && permits === undefined;
    const position = isReader ? this.holders.join(key) : undefined;
    if (position === undefined) return false;
    call.isSent = true;
    const entering = this.#host.prove().then((sentAtMs): Entered => [position, sentAtMs]);
    void this.settle(call, entering);
    return true;
  }

  /**
   * Refuses an exclusive request while an abandoned request keeps the shared lock on this session. The server would
   * grant it, and later readers would then join with a token older than the writer's. Returns whether it was refused.
   */
  refuseWriter(call: TryCall): boolean {
    if (call.way !== "alone" || !this.holders.has(call.key)) return false;
    call.answered(null, 0, this.#host);
    return true;
  }

  /**
   * Settles a shared request. The server lets a session that already holds the lock overtake waiters, so
   * this checks for them.
   */
  async settle(call: TryCall, entering: Promise<Entered>, isInside = true): Promise<void> {
    const checks = Promise.all([entering, !isInside || this.#isOpen(call)]);
    const answer = await checks.catch((error: StatementFault) => error);
    const [[position, sentAtMs], isOpen] = answer instanceof Error ? [[null, 0], false] : answer;
    // The session may have ended after its heartbeat, during the check on the other session.
    const fault = answer instanceof Error ? answer.fault : this.#host.session.fault;
    const isGranted = position !== null && call.permits?.taken.length !== 0;
    const isIn = isGranted && isOpen && fault === undefined;
    if (!isIn && isInside) {
      // Wait for the response so that permits granted late are released too.
      await entering.catch(() => undefined);
      await this.#host.unlock(call).catch(() => undefined);
    }
    if (fault === undefined) call.answered(isIn ? position : null, sentAtMs, this.#host);
    else call.failed(fault);
  }

  /** Describes the statement for identical semaphore requests. If the session holds the lock, they join it now. */
  beginEntry({ key, hasGate = false }: Wanted, permits: Permits, requestCount: number): Entry {
    const others = this.holders.permitsOf(key);
    const isInside = this.holders.join(key, requestCount) !== undefined;
    return { key, permits, requestCount, hasGate, others, isInside };
  }

  /** Assigns the granted permits to the calls, and returns the number of advisory locks that the session gained. */
  recordEntry(
    { key, permits, isInside }: Entry,
    calls: readonly TryCall[],
    [position, granted]: readonly [position: string | null, granted: string],
  ): number {
    if (position === null) return 0;
    const numbers = granted.slice(1, -1).split(",");
    const requests = calls.flatMap((call) => call.permits ?? []);
    if (!isInside) this.holders.begin(key, position, numbers.length / permits.units);
    this.holders.assignPermits(key, requests, numbers);
    return numbers.length + Number(!isInside);
  }
}
