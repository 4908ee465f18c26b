import { Administration } from "./administration.ts";
import { callProvider } from "./at-caller.ts";
import { receiveContext, withContext } from "./call-context.ts";
import { traceCall } from "./call-trace.ts";
import { acquireAll, type LeaseSet, usingAll } from "./composed/acquire-all.ts";
import { lead } from "./composed/lead.ts";
import { type OnceOptions, type OnceResult, once } from "./composed/once.ts";
import { lostDuringCallback, runAndRelease } from "./composed/run-locked.ts";
import { type TryUsingOptions, type TryUsingResult, tryUsing } from "./composed/try-using.ts";
import { isContextTracked } from "./lease/context.ts";
import { CallSiteSampler } from "./lease/forgotten-leases.ts";
import { HeldLease } from "./lease/held-lease.ts";
import type { NestedLease } from "./lease/nested-lease.ts";
import { readTicket } from "./lease/ticket.ts";
import type { Lease, ManagedLease, Ticket } from "./lease.ts";
import { type ListedLock, type ListOptions, listLocks, provideListing } from "./list-locks.ts";
import { LockError, type Outcome } from "./lock-error.ts";
import type { IdleOptions, LockManager, ManagedLeaseSet } from "./lock-manager.ts";
import type { CloseOptions, CloseReport, Locks } from "./locks.ts";
import type {
  AcquireOptions,
  BreakOptions,
  LocksOptions,
  TryAcquireOptions,
  UsingOptions,
} from "./locks-options.ts";
import type { Capabilities, Finding, LockProvider, LockState } from "./provider/provider.ts";
import {
  type AcquireSettings,
  NO_OPTIONS,
  resolveAcquireOptions,
  resolveLocksOptions,
  type Settings,
} from "./settings.ts";
import { checkSharing } from "./share-options.ts";
import { closedError, resolveCloseOptions, shutDown } from "./shutdown.ts";
import { eventLoopTurn } from "./time/event-loop.ts";
import { checkBoolean, checkFunction, checkName } from "./validation.ts";
import type { NameQueue } from "./waiting/name-queue.ts";
import { NameQueues } from "./waiting/name-queues.ts";
import { outerLease, reenter, warnOfSelfWait } from "./waiting/reentrancy.ts";
import { attemptAhead, maySpeculate, reportAttempt } from "./waiting/speculation.ts";
import type { WaiterKind } from "./waiting/waiter.ts";

/** The type of a provider's fencing tokens, derived from its declared `fencing` capability. */
export type TokenOf<Provider extends LockProvider> =
  Provider["capabilities"]["fencing"] extends "monotonic"
    ? bigint
    : Provider["capabilities"]["fencing"] extends "none"
      ? undefined
      : bigint | undefined;

/** The result of every `tryAcquire` that is refused without a request. */
const NOT_ACQUIRED: Promise<undefined> = Promise.resolve(undefined);

interface Call {
  readonly kind: WaiterKind;
  readonly isReentrant: boolean;
}

type Work<Held, Result> = (held: Held) => Result | PromiseLike<Result>;

/**
 * The composed methods acquire through `this`, so that instrumentation of `acquire` and `tryAcquire` applies to them.
 * Their functions are typed for any `Locks`, but pass on the leases of this class, which the casts express.
 */
class ProviderLocks implements LockManager {
  readonly #settings: Settings;
  readonly #queues: NameQueues;
  readonly #administration: Administration;
  readonly #lossWatch: Disposable | undefined;
  readonly #adoptions = new Set<Promise<ManagedLease>>();
  readonly #callSites = new CallSiteSampler();
  #closing: Promise<CloseReport> | undefined;

  constructor(settings: Settings) {
    this.#settings = settings;
    this.#queues = new NameQueues(settings);
    this.#administration = new Administration(this.#queues, (name) => this.#refuseIfClosed(name));
    provideListing(this, (prefix) => this.#administration.list(prefix));
    this.#lossWatch = settings.provider.onLoss?.(({ name, holderId, why }) => {
      const holding = this.#queues.find(name)?.held.find((each) => each.holderId === holderId);
      if (holding !== undefined) this.#queues.renewer.lose(holding, why);
    });
  }

  get capabilities(): Capabilities {
    const { provider, localHandoffMax } = this.#settings;
    const { capabilities } = provider;
    return { ...capabilities, fair: capabilities.fair && localHandoffMax === 0 };
  }

  acquire(name: string, options: AcquireOptions = NO_OPTIONS): Promise<ManagedLease> {
    try {
      return this.#acquire(name, options, false) as Promise<ManagedLease>;
    } catch (error) {
      return Promise.reject(error);
    }
  }

  tryAcquire(
    name: string,
    options: TryAcquireOptions = NO_OPTIONS,
  ): Promise<ManagedLease | undefined> {
    try {
      return this.#acquire(name, options, true);
    } catch (error) {
      return Promise.reject(error);
    }
  }

  async using<Result>(
    name: string,
    work: Work<ManagedLease, Result>,
    options: UsingOptions = NO_OPTIONS,
  ): Promise<Result> {
    checkFunction(work, "work");
    if ("reentrant" in options || isContextTracked()) {
      return await this.#usingInContext(name, work, options);
    }
    // Fast path for programs that never use reentrancy: like `#usingInContext`, but without async context tracking.
    const lease = await this.acquire(name, options);
    // Instrumentation may have replaced `acquire` with a function that wraps the lease.
    if (!(lease instanceof HeldLease)) return await runAndRelease(lease, () => work(lease), false);
    if (lease.loss !== undefined) throw lostDuringCallback(lease.loss, lease);
    lease.beginCallback(false);
    let result: Result;
    let loss: LockError | undefined;
    try {
      result = await work(lease);
    } finally {
      loss = lease.loss;
      lease.endCallback();
      await lease.release();
    }
    if (loss !== undefined) throw lostDuringCallback(loss, lease, result);
    return result;
  }

  async #usingInContext<Result>(
    name: string,
    work: Work<ManagedLease, Result>,
    { reentrant = false, ...rest }: UsingOptions,
  ): Promise<Result> {
    checkBoolean(reentrant, "reentrant");
    const options = withContext(rest, { isReentrant: reentrant });
    const outer = reentrant ? outerLease(this.#settings, name) : undefined;
    // A nested callback starts synchronously, like a direct function call.
    const lease = outer
      ? (this.#reenter(outer, options) as NestedLease)
      : await this.acquire(name, options);
    return await runAndRelease(lease, () => work(outer ?? lease), reentrant);
  }

  tryUsing<Result>(
    name: string,
    work: Work<ManagedLease, Result>,
    options?: TryUsingOptions,
  ): Promise<TryUsingResult<Result>> {
    return tryUsing(this, name, work as Work<Lease, Result>, options);
  }

  acquireAll(names: readonly string[], options?: AcquireOptions): Promise<ManagedLeaseSet> {
    return acquireAll(this, names, options) as Promise<ManagedLeaseSet>;
  }

  usingAll<Result>(
    names: readonly string[],
    work: Work<ManagedLeaseSet, Result>,
    options?: UsingOptions,
  ): Promise<Result> {
    return usingAll(this, names, work as Work<LeaseSet, Result>, options);
  }

  once<Result>(
    name: string,
    work: Work<ManagedLease, Result>,
    options: OnceOptions,
  ): Promise<OnceResult<Result>> {
    return once(this, name, work as Work<Lease, Result>, options);
  }

  lead<Result>(
    name: string,
    work: Work<ManagedLease, Result>,
    options?: UsingOptions,
  ): Promise<Result> {
    return lead(this, name, work as Work<Lease, Result>, options);
  }

  list(options?: ListOptions): AsyncIterable<ListedLock> {
    return listLocks(this, options);
  }

  doctor(): Promise<readonly Finding[]> {
    return this.#administration.doctor();
  }

  whenIdle(options: IdleOptions = {}): Promise<boolean> {
    return this.#settings.activity.whenIdle(options);
  }

  inspect(name: string): Promise<LockState> {
    return this.#administration.inspect(name);
  }

  breakLock(name: string, target: BreakOptions): Promise<boolean> {
    return this.#administration.breakLock(name, target);
  }

  ping(): Promise<void> {
    return this.#administration.ping();
  }

  adopt(ticket: Ticket): Promise<ManagedLease> {
    const adoption = this.#adopt(ticket);
    this.#adoptions.add(adoption);
    const forget = (): void => void this.#adoptions.delete(adoption);
    adoption.then(forget, forget);
    return adoption;
  }

  async #adopt(input: Ticket): Promise<ManagedLease> {
    const { ticket, minHoldMs } = readTicket(input, this.#settings);
    this.#admit(ticket.name);
    const { capabilities, name: provider } = this.#settings.provider;
    if (!capabilities.transferable) {
      throw new LockError(
        "UNSUPPORTED",
        `provider ${provider} cannot transfer locks between processes`,
        {
          lockName: ticket.name,
        },
      );
    }
    const holding = await callProvider(this.#settings, () => this.#queues.acquirer.adopt(ticket));
    if (this.#closing !== undefined) {
      await this.#queues.acquirer.discard(holding);
      throw closedError(ticket.name);
    }
    const queue = this.#queues.find(ticket.name) ?? this.#queues.open(ticket.name);
    return queue.held.adopt(holding, ticket.localIndex + 1, minHoldMs);
  }

  async close(options: CloseOptions = {}): Promise<CloseReport> {
    const closeSettings = resolveCloseOptions(options);
    if (this.#closing !== undefined) return this.#closing;
    // Assigned before any signal aborts, because abort listeners may call this instance.
    let finish: (report: CloseReport) => void = () => undefined;
    this.#closing = new Promise((resolve) => {
      finish = resolve;
    });
    const pending = { adoptions: this.#adoptions, lossWatch: this.#lossWatch };
    finish(await shutDown(this.#queues, closeSettings, pending));
    return this.#closing;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }

  /** Throws synchronously if the call is invalid or exceeds a limit. */
  #acquire(
    name: string,
    options: AcquireOptions,
    isTry: boolean,
  ): Promise<ManagedLease | undefined> {
    const context = receiveContext(options, this.#settings);
    const isReentrant = context?.isReentrant === true;
    const outer = isReentrant ? outerLease(this.#settings, name) : undefined;
    const speculation = context?.speculation;
    if (outer !== undefined) {
      // A set continues synchronously after a reentry, because the outer call may end at any await.
      return reportAttempt(speculation, Promise.resolve(this.#reenter(outer, options)));
    }
    const settings = resolveAcquireOptions(this.#settings, options);
    if (speculation === undefined || isTry || !maySpeculate(settings)) {
      const waitKind = settings.waitMs === 0 ? "no-wait" : "wait";
      return this.#traced(name, settings, { kind: isTry ? "try" : waitKind, isReentrant });
    }
    if (speculation.isAhead) {
      const call: Call = { kind: "timed-try", isReentrant };
      const attempt = attemptAhead(name, () => this.#traced(name, settings, call));
      return reportAttempt(speculation, attempt);
    }
    const pending = this.#traced(name, settings, { kind: "wait", isReentrant });
    speculation.isGranted = this.#queues.find(name)?.watchAttempt();
    speculation.promise = pending;
    return pending;
  }

  #traced(name: string, settings: AcquireSettings, call: Call): Promise<ManagedLease | undefined> {
    const trace = traceCall(this.#settings, settings.share);
    if (trace === undefined) return this.#request(name, settings, call);
    return trace.observe(name, () => this.#request(name, { ...settings, trace }, call));
  }

  #request(
    name: string,
    settings: AcquireSettings,
    { kind, isReentrant }: Call,
  ): Promise<ManagedLease | undefined> {
    const queue = this.#admit(name);
    throwIfAborted(name, settings);
    const { share } = settings;
    if (share !== undefined) checkSharing(this.#settings.provider, name, share);
    if (kind !== "wait") {
      if (queue?.wouldWait(share)) return this.#refuseLocally(name, kind);
    } else if (queue !== undefined && (isReentrant || isContextTracked())) {
      warnOfSelfWait(queue, share, isReentrant);
    }
    return this.#join(queue ?? this.#queues.open(name), kind, settings);
  }

  /** A nested call bypasses the queue and the limits, and is allowed while `close()` drains. */
  #reenter(outer: HeldLease, options: AcquireOptions): NestedLease | undefined {
    const { name } = outer;
    const settings = resolveAcquireOptions(this.#settings, options);
    const trace = traceCall(this.#settings, settings.share);
    try {
      if (outer.loss?.code === "PROVIDER_CLOSED") throw closedError(name);
      throwIfAborted(name, settings);
      const nested = reenter(outer, settings, options.minHoldMs);
      trace?.publishOutcome(name, { result: nested === undefined ? "held" : "reentered" });
      return nested;
    } catch (error) {
      trace?.publishFailure(name, error);
      throw error;
    }
  }

  /** Returns the queue of the name, if it has one. Such a name has already been validated. */
  #admit(name: string): NameQueue | undefined {
    const queue = this.#queues.find(name);
    if (queue === undefined) checkName(name);
    this.#refuseIfClosed(name);
    const error = this.#queues.limitError(name, queue);
    if (error !== undefined) throw error;
    return queue;
  }

  #refuseLocally(lockName: string, kind: WaiterKind): Promise<undefined> {
    const turn = eventLoopTurn(this.#settings.clock);
    if (kind !== "no-wait") return turn?.then(() => undefined) ?? NOT_ACQUIRED;
    const message = `lock ${JSON.stringify(lockName)} was not acquired within 0 ms: another caller in this process holds it or is waiting for it`;
    const error = new LockError("WAIT_TIMEOUT", message, { lockName });
    return turn?.then(() => Promise.reject(error)) ?? Promise.reject(error);
  }

  #join(
    queue: NameQueue,
    kind: WaiterKind,
    settings: AcquireSettings,
  ): Promise<ManagedLease | undefined> {
    const callSite = this.#callSites.sample(this.#settings.elapsed.nowMs(), this.#acquire);
    const pending = queue.join(kind, settings, callSite);
    const { signal } = settings;
    if (signal === undefined) return pending;
    // If the signal aborts after the grant but before the caller receives the lease, release the lock and reject.
    return pending.then((lease) => {
      if (!signal.aborted) return lease;
      lease?.cancelMinHold();
      void lease?.release();
      throw abortedError(queue.name, signal, "unknown");
    });
  }

  #refuseIfClosed(name: string | undefined): void {
    if (this.#closing !== undefined) throw closedError(name);
  }
}

function throwIfAborted(lockName: string, { signal }: AcquireSettings): void {
  if (signal?.aborted) throw abortedError(lockName, signal, "not-applied");
}

function abortedError(lockName: string, signal: AbortSignal, outcome: Outcome): LockError {
  const message = `lock ${JSON.stringify(lockName)} was not acquired: the signal was aborted`;
  return new LockError("ABORTED", message, { lockName, outcome, cause: signal.reason });
}

/** Creates a {@link LockManager} whose leases always have a fencing token. See the general overload. */
export function createLocks<Provider extends LockProvider>(
  options: LocksOptions<Provider> & { readonly requireFencing: true },
): LockManager<bigint>;
/**
 * Creates a {@link LockManager} on a provider. Connections open on first use.
 *
 * @example
 * ```ts
 * const locks = createLocks({ provider: redis({ client }), waitMs: 5_000 });
 * await locks.using("orders/42", ({ fencingToken }) => charge(fencingToken));
 * ```
 * @throws {TypeError | RangeError} If an option is invalid.
 * @throws {LockError} `UNSUPPORTED` if `requireFencing` is set and the provider has no fencing tokens.
 */
export function createLocks<Provider extends LockProvider>(
  options: LocksOptions<Provider>,
): LockManager<TokenOf<Provider>>;
/** No call selects this overload. `ReturnType` and mocking libraries do, so a mock needs to implement only `Locks`. */
export function createLocks<Provider extends LockProvider>(
  options: LocksOptions<Provider>,
): Locks<TokenOf<Provider>>;
export function createLocks(options: LocksOptions): LockManager {
  return new ProviderLocks(resolveLocksOptions(options));
}
