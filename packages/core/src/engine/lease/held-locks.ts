import { events, type LeaseEndEvent } from "../../api/events.ts";
import type { Ticket } from "../../api/lease.ts";
import { LockError } from "../../api/lock-error.ts";
import type { ReleaseOutcome } from "../../provider/provider.ts";
import type { AcquireSettings, Settings } from "../options/settings.ts";
import { fitsBeside, isReadLock, unitsOf } from "../options/share-options.ts";
import { traceCall } from "../tracking/call-trace.ts";
import { type CallSite, LeaseRef } from "./forgotten-leases.ts";
import { HeldLease, type LeaseOwner, RELEASED } from "./held-lease.ts";
import type { Holding, HoldingOwner } from "./holding.ts";
import type { InDoubt } from "./in-doubt.ts";
import { LingeringReads } from "./lingering-reads.ts";
import type { MinimumHold } from "./minimum-hold.ts";
import type { Releaser } from "./releaser.ts";
import { leaseLost } from "./renewal.ts";
import type { Renewer } from "./renewer.ts";
import { NewRelease } from "./requests.ts";
import { createTicket } from "./ticket.ts";

/** A shared lock is handed off for at most this long after its grant, so that writers in other processes get a turn. */
const SHARED_HANDOFF_MS_MAX = 100;
/** A lease that is not renewed needs its full TTL, so a hand-off may cost it no more than a round trip would. */
const UNRENEWED_HANDOFF_MS_MAX = 10;

/** The `why` of a loss that the release revealed. */
const GONE_AT_RELEASE = "absent at release";

/** The services that the held locks of one `Locks` share. */
export interface LeaseServices {
  readonly settings: Settings;
  readonly renewer: Renewer;
  readonly releaser: Releaser;
  readonly inDoubt: InDoubt;
  readonly minimumHold: MinimumHold;
  /** Call sites that have already caused a forgotten-lease warning. */
  readonly reportedCallSites: Set<string>;
}

export interface HeldLocksOwner {
  readonly waiterCount: number;
  /** Passes the lock to the first local waiter. Returns false if that is not allowed. */
  handOff(holding: Holding, localIndex: number): boolean;
  /** Called when the held units change. `afterRelease` is true if the backend has just responded to a release. */
  onCapacityChange(afterRelease: boolean): void;
}

/** The call that a lease is opened for. */
interface Caller {
  readonly settings: Pick<
    AcquireSettings,
    "maxHoldMs" | "minHoldMs" | "defersMinHold" | "isScheduledJob" | "trace"
  >;
  readonly callSite: CallSite | undefined;
}

/** The locks that one `Locks` holds on one name, from the grant until the backend has responded to the release. */
export class HeldLocks implements LeaseOwner, HoldingOwner {
  readonly #owner: HeldLocksOwner;
  readonly #services: LeaseServices;
  /** The head of a linked list. Most names have one holding, for which a `Set` would be expensive. */
  #first: Holding | undefined;
  /** Built at the first lookup, and dropped with the last holding. */
  #byHolderId: Map<string, Holding> | undefined;
  #units = 0;
  #releasingUnits = 0;
  #leaseCount = 0;
  /** Created when the releases of two read locks first overlap. */
  #lingering: LingeringReads | undefined;
  #onChange: (() => void) | undefined;

  constructor(owner: HeldLocksOwner, services: LeaseServices) {
    this.#owner = owner;
    this.#services = services;
  }

  get settings(): Settings {
    return this.#services.settings;
  }

  get renewer(): Renewer {
    return this.#services.renewer;
  }

  get units(): number {
    return this.#units;
  }

  /** Like `units`, but without lingering read locks, which a new caller causes to be released. */
  get unitsInUse(): number {
    return this.#units - (this.#lingering?.units ?? 0);
  }

  /** Units whose release is in flight. */
  get releasingUnits(): number {
    return this.#releasingUnits;
  }

  get isBusy(): boolean {
    return this.#units > 0 || this.#releasingUnits > 0;
  }

  /** False if no caller holds a lease. A lock may still be held for its `minHoldMs`. */
  get hasLeases(): boolean {
    return this.#leaseCount > 0;
  }

  /** The newest holding that matches, among the newest `countMax`. */
  find(
    predicate: (holding: Holding) => boolean,
    countMax: number = Number.POSITIVE_INFINITY,
  ): Holding | undefined {
    let holding = this.#first;
    for (let count = 0; holding !== undefined && count < countMax; count += 1) {
      if (predicate(holding)) return holding;
      holding = holding.next;
    }
    return undefined;
  }

  withHolderId(holderId: string): Holding | undefined {
    if (this.#first === undefined) return undefined;
    this.#byHolderId ??= new Map(this.holdings().map((holding) => [holding.holderId, holding]));
    return this.#byHolderId.get(holderId);
  }

  /** Starts renewing a grant and opens its first lease. */
  add(holding: Holding, localIndex: number, caller: Caller): HeldLease {
    holding.owner = this;
    holding.next = this.#first;
    if (this.#first !== undefined) this.#first.previous = holding;
    this.#first = holding;
    this.#byHolderId?.set(holding.holderId, holding);
    this.#units += unitsOf(holding.share);
    this.#services.renewer.add(holding);
    return this.#openLease(holding, localIndex, caller);
  }

  /** Takes over a detached lock. The backend has just confirmed it, so conflicting local locks must be stale. */
  adopt(holding: Holding, localIndex: number, minHoldMs: number | undefined): HeldLease {
    const { name: lockName, holderId, share } = holding;
    if (this.withHolderId(holderId) !== undefined) {
      const message = `the ticket for lock ${JSON.stringify(lockName)} has already been adopted`;
      throw new LockError("LEASE_LOST", message, { lockName, why: "adopted already" });
    }
    holding.isAdopted = true;
    const hasConflict = share === undefined || this.#first?.share === undefined;
    const stale = hasConflict ? this.holdings() : [];
    const settings = {
      ...this.settings.defaults,
      minHoldMs,
      trace: traceCall(this.settings, share),
    };
    const lease = this.add(holding, localIndex, { settings, callSite: undefined });
    for (const other of stale) this.#services.renewer.lose(other, "adopted elsewhere");
    this.#owner.onCapacityChange(false);
    return lease;
  }

  /** True if the hand-off limits and the remaining validity allow another lease on this grant. */
  mayHandOff(holding: Holding, localIndex: number): boolean {
    const { share, ttlMs, minHoldUntilMs } = holding;
    const { localHandoffMax, localHandoffMaxMs, elapsed } = this.settings;
    if (localIndex > localHandoffMax) return false;
    // An extended lock is not handed off, because the next caller did not request the longer TTL.
    if (holding.isExtended) return false;
    if (!fitsBeside(share, this.#units - unitsOf(share))) return false;
    const nowMs = elapsed.nowWatchfulMs();
    if (minHoldUntilMs !== undefined && nowMs < minHoldUntilMs) return false;
    const ageMs = nowMs - holding.acceptedAtMs;
    if (!holding.renewable && ageMs > Math.min(UNRENEWED_HANDOFF_MS_MAX, ttlMs / 100)) return false;
    if (ageMs >= localHandoffMaxMs || (share && ageMs >= SHARED_HANDOFF_MS_MAX)) return false;
    return !holding.isShort(nowMs, this.settings.allowance);
  }

  /** Opens the next lease on a grant whose previous lease was just released. */
  handOver(holding: Holding, localIndex: number, caller: Caller): HeldLease {
    this.#publishReleased(holding, "released", true);
    const lease = this.#openLease(holding, localIndex, caller);
    this.#services.renewer.resume(holding);
    return lease;
  }

  renew({ holding, name: lockName }: HeldLease): Promise<number> {
    if (this.settings.elapsed.nowMs() < holding.maxHoldAtMs) {
      return this.#services.renewer.renew(holding);
    }
    const message = `lock ${JSON.stringify(lockName)} cannot be renewed: it has been held for maxHoldMs`;
    return Promise.reject(new LockError("LIMIT_EXCEEDED", message, { lockName }));
  }

  release(lease: HeldLease): Promise<ReleaseOutcome> {
    const { holding, localIndex } = lease;
    holding.temporaryRenewal?.[Symbol.dispose]();
    this.#closeLease(holding);
    if (this.#owner.handOff(holding, localIndex + 1)) return RELEASED;
    holding.releasingLease = lease;
    return this.#linger(holding, localIndex + 1) ?? this.#end(holding);
  }

  /** Hands a lingering read lock to a new waiter, or releases the lingering locks if the waiter cannot use them. */
  onWaiter(isWaitingReader: boolean): void {
    if (isWaitingReader) this.#lingering?.onReader(this.#releasingUnits > 0);
    else this.#lingering?.releaseAll();
  }

  detach({ holding, localIndex }: HeldLease): Ticket {
    const ticket = createTicket(holding, localIndex, this.settings);
    // A grant from the backend's queue can be valid for less than the TTL that the ticket promises.
    if (holding.validMs < holding.ttlMs && this.settings.elapsed.nowMs() < holding.maxHoldAtMs) {
      this.#services.renewer.renewBeforeDetach(holding);
    }
    this.#remove(holding);
    if (events.detached.hasSubscribers)
      events.detached.publish(this.#endEvent(holding), holding.trace);
    this.#changed(false);
    return ticket;
  }

  /** An expired lock is also released: the backend may still hold it, especially if a renewal is in flight. */
  onLost(holding: Holding, why: string): void {
    const { inDoubt, minimumHold, settings } = this.#services;
    const lease = holding.leaseRef?.lease;
    this.#remove(holding);
    minimumHold.stopKeeping(holding);
    const hasExpired = why === "expired" || why === "max-hold";
    if (hasExpired || settings.provider.capabilities.partialLoss) {
      inDoubt.begin(new NewRelease(holding), holding.trace);
    }
    if (events.lost.hasSubscribers)
      events.lost.publish({ ...this.#endEvent(holding), why }, holding.trace);
    lease?.markLost(leaseLost(holding, why, settings));
    this.#changed(false);
  }

  onRenewalDue({ leaseRef, renewable }: Holding): void {
    if (renewable) leaseRef?.weaken(this.#services.reportedCallSites);
  }

  /** Aborts every lease. A lock with a running callback stays held until the callback settles. */
  interrupt(reason: () => LockError): void {
    this.#lingering?.releaseAll();
    this.#lingering = undefined;
    for (const holding of this.holdings()) {
      const lease = holding.leaseRef?.lease;
      if (lease !== undefined) {
        lease.interrupt(reason());
      } else if (holding.leaseRef !== undefined) {
        // The program dropped the lease without releasing it.
        this.#closeLease(holding);
        void this.#end(holding);
      }
    }
  }

  /** Releases every lease, even under a running callback. */
  releaseAll(): void {
    for (const { leaseRef } of this.holdings()) void leaseRef?.lease?.releaseNow();
  }

  /** Resolves when `condition` becomes true. For shutdown only: a later call replaces an earlier one. */
  until(condition: () => boolean): Promise<void> {
    return new Promise((resolve) => {
      this.#onChange = () => {
        if (condition()) resolve();
      };
      this.#onChange();
    });
  }

  holdings(): readonly Holding[] {
    const holdings: Holding[] = [];
    for (let holding = this.#first; holding; holding = holding.next) holdings.push(holding);
    return holdings;
  }

  /** Keeps a read lock for the next reader. Returns undefined if the lock should end now. */
  #linger(holding: Holding, localIndex: number): Promise<ReleaseOutcome> | undefined {
    if (this.#releasingUnits === 0 || !isReadLock(holding.share)) return undefined;
    if (this.#owner.waiterCount > 0 || !this.mayHandOff(holding, localIndex)) return undefined;
    this.#lingering ??= new LingeringReads(
      {
        handOff: (lock, index) => this.#owner.handOff(lock, index),
        release: (lock) => this.#releaseOnBackend(lock),
      },
      this.settings,
    );
    if (!this.#lingering.isWorthwhile) return undefined;
    this.#services.renewer.cover(holding, Number.NEGATIVE_INFINITY);
    return this.#lingering.add(holding, localIndex);
  }

  /** Ends a lock that has no lease: now, or when its minimum hold is over. */
  #end(holding: Holding): Promise<ReleaseOutcome> {
    const { minimumHold, settings } = this.#services;
    if (holding.minHoldLeftMs(settings.elapsed) === 0) return this.#releaseOnBackend(holding);
    if (settings.provider.capabilities.endsBy === "session") {
      // The release comes long after the lease has ended, so it shows nothing about the lease.
      holding.releasingLease = undefined;
      const kept = minimumHold.keep(holding);
      return kept.then(() => (holding.ended ? "absent" : this.#releaseOnBackend(holding)));
    }
    this.#beginRelease(holding, false);
    return minimumHold.expireOnTime(holding).then((outcome) => this.#endRelease(holding, outcome));
  }

  #releaseOnBackend(holding: Holding): Promise<ReleaseOutcome> {
    const { releaser, inDoubt } = this.#services;
    this.#beginRelease(holding, true);
    const request = new NewRelease(holding);
    const reply = releaser.release(request, (response) => {
      const outcome = response === "closed" ? "unknown" : response;
      if (outcome === "unknown") {
        void inDoubt.release({ ...request, inDoubt: true }, holding.trace);
      }
      return this.#endRelease(holding, outcome);
    });
    return reply === "released" ? RELEASED : Promise.resolve(reply);
  }

  #beginRelease(holding: Holding, sendsRelease: boolean): void {
    this.#releasingUnits += unitsOf(holding.share);
    this.settings.activity.begin();
    this.#remove(holding, sendsRelease);
  }

  #endRelease(holding: Holding, outcome: ReleaseOutcome): ReleaseOutcome {
    this.#releasingUnits -= unitsOf(holding.share);
    this.settings.activity.end();
    if (outcome === "absent" && this.#shouldExist(holding)) this.#reportGone(holding);
    else this.#publishReleased(holding, outcome, false);
    this.#lingering?.onReleaseResponse();
    this.#changed(true);
    return outcome;
  }

  /** False once the lock may have expired: after its deadline, or at the end of a minimum hold that became its TTL. */
  #shouldExist({ deadlineMs, finalDeadlineMs }: Holding): boolean {
    return this.settings.elapsed.nowSampledMs() < Math.min(deadlineMs, finalDeadlineMs);
  }

  #reportGone(holding: Holding): void {
    const why = GONE_AT_RELEASE;
    if (events.lost.hasSubscribers)
      events.lost.publish({ ...this.#endEvent(holding), why }, holding.trace);
    holding.releasingLease?.markLostAtRelease(leaseLost(holding, why, this.settings).error);
  }

  #changed(afterRelease: boolean): void {
    this.#onChange?.();
    this.#owner.onCapacityChange(afterRelease);
  }

  #remove(holding: Holding, isReleasing = false): void {
    this.#services.renewer.remove(holding, isReleasing);
    const { previous, next } = holding;
    if (previous === undefined) this.#first = next;
    else previous.next = next;
    if (next !== undefined) next.previous = previous;
    holding.previous = undefined;
    holding.next = undefined;
    if (this.#first === undefined) this.#byHolderId = undefined;
    else this.#byHolderId?.delete(holding.holderId);
    this.#units -= unitsOf(holding.share);
    this.#closeLease(holding);
  }

  #openLease(holding: Holding, localIndex: number, { settings, callSite }: Caller): HeldLease {
    const { maxHoldMs, minHoldMs, defersMinHold, isScheduledJob, trace } = settings;
    const { elapsed, provider } = this.settings;
    holding.maxHoldAtMs =
      maxHoldMs === undefined ? Number.POSITIVE_INFINITY : elapsed.nowMs() + maxHoldMs;
    holding.minHoldUntilMs = undefined;
    holding.releasingLease = undefined;
    this.#services.renewer.cover(holding, holding.maxHoldAtMs);
    const lease = new HeldLease(this, holding, localIndex);
    lease.isScheduledJob = isScheduledJob;
    lease.minHoldMs = minHoldMs;
    if (!defersMinHold) lease.startMinHold();
    holding.leaseRef = new LeaseRef(lease, callSite);
    this.#leaseCount += 1;
    this.settings.activity.begin();
    holding.trace = trace;
    trace?.leaseOpened();
    if (events.granted.hasSubscribers) {
      events.granted.publish(
        {
          name: holding.name,
          provider: provider.name,
          fencingToken: lease.fencingToken,
          ttlMs: holding.ttlMs,
          validForMs: Math.max(0, holding.deadlineMs - elapsed.nowWatchfulMs()),
          localIndex,
        },
        trace,
      );
    }
    return lease;
  }

  #closeLease(holding: Holding): void {
    if (holding.leaseRef === undefined) return;
    holding.leaseRef.stopTracking();
    holding.leaseRef = undefined;
    this.#leaseCount -= 1;
    this.settings.activity.end();
    holding.trace?.leaseClosed();
    this.#onChange?.();
  }

  /** A release after the deadline is published as a loss. A blocked event loop can keep the renewer from noticing it. */
  #publishReleased(holding: Holding, outcome: ReleaseOutcome, handedOn: boolean): void {
    const { trace } = holding;
    if (trace !== undefined && trace.closedAtMs >= holding.deadlineMs) {
      const why = trace.closedAtMs >= holding.maxHoldAtMs ? "max-hold" : "expired";
      events.lost.publish({ ...this.#endEvent(holding), why }, trace);
    } else if (events.released.hasSubscribers) {
      events.released.publish({ ...this.#endEvent(holding), outcome, handedOn }, trace);
    }
  }

  #endEvent({ name, trace }: Holding): LeaseEndEvent {
    return { name, provider: this.settings.provider.name, ...(trace && { heldMs: trace.heldMs }) };
  }
}
