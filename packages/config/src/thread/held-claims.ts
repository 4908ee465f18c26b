import { systemClock } from "@holdfast/core";
import type {
  Claim,
  Loss,
  RenewOutcome,
  RenewRequest,
  StandbyReport,
  StandbySchedule,
} from "@holdfast/core/provider";
import { fromErrorRecord } from "./error-record.ts";
import type { Coverage, OutcomeRecord, RenewalRecord } from "./protocol.ts";

interface HeldClaim {
  /** Its TTL is the longest that the backend has confirmed. */
  request: RenewRequest;
  /** Undefined until core covers the lock. */
  coverage: Coverage | undefined;
  reports: StandbyReport[] | undefined;
  lossWhy: string | undefined;
}

/**
 * The main thread's record of each lock, from the arrival of its grant until core ends it. It collects the worker's
 * reports for core, and has what a replacement worker needs.
 */
export class HeldClaims {
  readonly #claims = new Map<string, HeldClaim>();
  readonly #lossListeners = new Set<(loss: Loss) => void>();

  get size(): number {
    return this.#claims.size;
  }

  /** A loss can arrive before core has opened the lease, so the record starts with the grant. */
  add(request: RenewRequest): HeldClaim {
    const claim = { request, coverage: undefined, reports: undefined, lossWhy: undefined };
    this.#claims.set(request.holderId, claim);
    return claim;
  }

  /** Returns what to send to the worker, or undefined if the lock is already lost. */
  cover(request: RenewRequest, schedule: StandbySchedule): Coverage | undefined {
    const claim = this.#claims.get(request.holderId) ?? this.add(request);
    if (claim.coverage === undefined) claim.request = request;
    claim.coverage = { ...schedule, heardAtMs: systemClock.monotonicMs() };
    if (claim.lossWhy === undefined) return claim.coverage;
    this.#notifyLoss(request, claim.lossWhy);
    return undefined;
  }

  delete(holderId: string): boolean {
    return this.#claims.delete(holderId);
  }

  takeReports(holderId: string): readonly StandbyReport[] | undefined {
    const claim = this.#claims.get(holderId);
    const reports = claim?.reports;
    if (claim !== undefined) claim.reports = undefined;
    return reports;
  }

  /** Records that core is renewing these locks. */
  onHeartbeat(requests: readonly RenewRequest[]): void {
    const heardAtMs = systemClock.monotonicMs();
    for (const { holderId } of requests) {
      const claim = this.#claims.get(holderId);
      if (claim?.coverage !== undefined) claim.coverage = { ...claim.coverage, heardAtMs };
    }
  }

  /** Records that the event loop runs. */
  onRunning(heardAtMs: number): void {
    for (const claim of this.#claims.values()) {
      if (claim.coverage !== undefined) claim.coverage = { ...claim.coverage, heardAtMs };
    }
  }

  onRenewal({ holderId, ttlMs, outcome }: RenewalRecord, atMs: number, isStandby: boolean): void {
    const claim = this.#claims.get(holderId);
    if (claim?.coverage === undefined) return;
    this.#report(claim, { outcome: toOutcome(outcome), atMs, isStandby });
    if (outcome.status === "lost") this.#markLost(claim, outcome.why);
    if (outcome.status !== "renewed") return;
    const expiresAtMs = Math.max(claim.coverage.expiresAtMs, outcome.sentAtMs + outcome.validMs);
    claim.coverage = { ...claim.coverage, expiresAtMs, dueAtMs: expiresAtMs - outcome.validMs / 2 };
    if (ttlMs > claim.request.ttlMs) claim.request = { ...claim.request, ttlMs };
  }

  lose(holderId: string, why: string, atMs: number): void {
    const claim = this.#claims.get(holderId);
    if (claim === undefined) return;
    this.#report(claim, { outcome: { status: "lost", why }, atMs, isStandby: false });
    this.#markLost(claim, why);
  }

  loseAll(why: string): void {
    const nowMs = systemClock.monotonicMs();
    for (const holderId of this.#claims.keys()) this.lose(holderId, why, nowMs);
  }

  /** The locks for a replacement worker. The previous worker may have had a renewal in flight for each. */
  toResume(): (readonly [RenewRequest, Coverage])[] {
    return [...this.#claims.values()].flatMap(({ request, coverage, lossWhy }) =>
      coverage === undefined || lossWhy !== undefined
        ? []
        : [[request, { ...coverage, lateTtlMs: request.ttlMs }] as const],
    );
  }

  onLoss(listener: (loss: Loss) => void): Disposable {
    this.#lossListeners.add(listener);
    return { [Symbol.dispose]: () => void this.#lossListeners.delete(listener) };
  }

  #report(claim: HeldClaim, report: StandbyReport): void {
    claim.reports ??= [];
    claim.reports.push(report);
  }

  #markLost(claim: HeldClaim, why: string): void {
    if (claim.lossWhy !== undefined) return;
    claim.lossWhy = why;
    this.#notifyLoss(claim.request, why);
  }

  /** Deferred, because core may be in the middle of an operation on another lock. */
  #notifyLoss({ name, holderId }: Claim, why: string): void {
    void Promise.resolve().then(() => {
      for (const listener of this.#lossListeners) listener({ name, holderId, why });
    });
  }
}

export function toOutcome(record: OutcomeRecord): RenewOutcome {
  if (record.status !== "unknown") return record;
  return { status: "unknown", cause: record.cause && fromErrorRecord(record.cause) };
}
