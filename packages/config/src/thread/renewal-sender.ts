import {
  type LockProvider,
  type RenewOutcome,
  type RenewRequest,
  renewTogether,
} from "@holdfast/core/provider";
import { toErrorRecord } from "./error-record.ts";
import type { MainClock } from "./main-clock.ts";
import type { OutcomeRecord, RenewalRecord } from "./protocol.ts";

interface OpenRenewal {
  readonly ttlMs: number;
  readonly settled: Promise<unknown>;
}

/** The renewals of one lock that may still reach the backend. */
interface Open {
  readonly inFlight: Set<OpenRenewal>;
  /** The shortest TTL of a renewal with an unknown outcome. */
  lateTtlMs: number;
  /** False once the lock has ended, after which the record lasts only while a renewal is in flight. */
  isKept: boolean;
}

/**
 * Sends the renewals of core and of the standby. A renewal sets the expiry unconditionally, so a late one could undo
 * `extend` or a minimum hold. Core guards against its own late renewals, but does not see those of the standby.
 */
export class RenewalSender {
  readonly #provider: Pick<LockProvider, "renew">;
  readonly #clock: MainClock;
  readonly #open = new Map<string, Open>();

  constructor(provider: Pick<LockProvider, "renew">, clock: MainClock) {
    this.#provider = provider;
    this.#clock = clock;
  }

  /** Records that a renewal with this TTL may arrive at any time. */
  expectLate(holderId: string, ttlMs: number): void {
    const open = this.#openOf(holderId);
    open.lateTtlMs = Math.min(open.lateTtlMs, ttlMs);
    open.isKept = true;
  }

  forget(holderId: string): void {
    const open = this.#open.get(holderId);
    if (open === undefined) return;
    open.isKept = false;
    if (open.inFlight.size === 0) this.#open.delete(holderId);
  }

  /** The renewals in flight that would undo `request` if they arrived after it. The promises never reject. */
  conflictsWith({
    holderId,
    ttlMs,
    isFinal,
    isOwned,
    isOverdue,
  }: RenewRequest): Promise<unknown>[] {
    // No request shortens an owned lock.
    if (isOwned) return [];
    // The lock could expire before the renewals in flight end.
    if (isFinal && isOverdue) return [];
    const inFlight = [...(this.#open.get(holderId)?.inFlight ?? [])];
    return inFlight.filter((each) => isFinal || each.ttlMs < ttlMs).map(({ settled }) => settled);
  }

  /**
   * Never rejects. If a renewal with a shorter TTL may still arrive, that TTL is sent instead of the requested one.
   *
   * @param isHeld Whether a lock is still in use, so that an unknown outcome must be remembered.
   */
  async send(
    wanted: readonly RenewRequest[],
    isHeld: (holderId: string) => boolean,
  ): Promise<readonly RenewalRecord[]> {
    const requests = wanted.map((request) => this.#capped(request));
    const settled = renewTogether(requests, Number.MAX_SAFE_INTEGER, (batch) =>
      this.#provider.renew(batch),
    );
    const renewals = requests.map(({ holderId, ttlMs }) => {
      const renewal = { holderId, ttlMs, settled };
      this.#openOf(holderId).inFlight.add(renewal);
      return renewal;
    });
    const outcomes = await settled;
    return renewals.map((renewal, at) => {
      const { holderId, ttlMs } = renewal;
      const outcome = outcomes[at] as RenewOutcome;
      const isOpen = outcome.status === "unknown" || ("mayRepeat" in outcome && outcome.mayRepeat);
      if (isOpen && isHeld(holderId)) this.expectLate(holderId, ttlMs);
      const open = this.#openOf(holderId);
      open.inFlight.delete(renewal);
      if (!open.isKept) this.forget(holderId);
      return { holderId, ttlMs, outcome: this.#toRecord(outcome) };
    });
  }

  #capped(request: RenewRequest): RenewRequest {
    const open = this.#open.get(request.holderId);
    if (open === undefined || request.isFinal || request.isOwned) return request;
    const inFlightMs = [...open.inFlight].map(({ ttlMs }) => ttlMs);
    return { ...request, ttlMs: Math.min(request.ttlMs, open.lateTtlMs, ...inFlightMs) };
  }

  #openOf(holderId: string): Open {
    let open = this.#open.get(holderId);
    if (open === undefined) {
      open = { inFlight: new Set(), lateTtlMs: Number.POSITIVE_INFINITY, isKept: false };
      this.#open.set(holderId, open);
    }
    return open;
  }

  #toRecord(outcome: RenewOutcome): OutcomeRecord {
    if (outcome.status === "lost") return { status: "lost", why: outcome.why };
    if (outcome.status === "unknown") {
      return { status: "unknown", cause: toErrorRecord(outcome.cause) };
    }
    return { ...outcome, sentAtMs: this.#clock.convert(outcome.sentAtMs) };
  }
}
