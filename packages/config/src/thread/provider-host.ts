import { type BridgeProvider, type Clock, LockError } from "@holdfast/core";
import type {
  AcquireRequest,
  BreakTarget,
  EnqueueRequest,
  Finding,
  Grant,
  ListRequest,
  LockProvider,
  LockState,
  Refusal,
  ReleaseOutcome,
  ReleaseRequest,
  RenewRequest,
} from "@holdfast/core/provider";
import { toErrorRecord } from "./error-record.ts";
import { MainClock } from "./main-clock.ts";
import {
  type CallMessage,
  type Coverage,
  FAILED,
  type Methods,
  type OutcomeRecord,
  PAGE_LENGTH,
  SUCCEEDED,
  type WorkerMessage,
} from "./protocol.ts";
import { StandbyRenewer } from "./standby-renewer.ts";

interface HostContext {
  readonly clock: Clock;
  readonly blockedMsMax: number;
  readonly post: (message: WorkerMessage) => void;
}

interface SharedSignal {
  readonly controller: AbortController;
  requestCount: number;
}

/** Runs in the worker, and executes the main thread's calls on the real provider. */
export class ProviderHost implements Methods {
  /** The main thread calls only the optional methods that the provider has. */
  readonly #provider: Required<BridgeProvider>;
  readonly #post: HostContext["post"];
  readonly #mainClock: MainClock;
  readonly #standby: StandbyRenewer;
  readonly #signals = new Map<number, SharedSignal>();
  readonly #watches = new Map<number, AsyncDisposable>();
  readonly #listings = new Map<number, AsyncIterator<LockState>>();
  /** When the main thread posted the current call. */
  #postedAtMs = 0;

  constructor(provider: LockProvider, { clock, blockedMsMax, post }: HostContext) {
    const mainClock = new MainClock(clock);
    this.#provider = provider as Required<BridgeProvider>;
    this.#post = post;
    this.#mainClock = mainClock;
    this.#standby = new StandbyRenewer({ provider, clock, mainClock, blockedMsMax, notify: post });
    provider.onLoss?.(({ holderId, why }) => {
      this.#standby.onLoss(holderId);
      post(["loss", mainClock.nowMs(), holderId, why]);
    });
  }

  /** Each method reaches the provider synchronously, so that the provider sees the calls in core's order. */
  async receive([method, id, postedAtMs, ...args]: CallMessage): Promise<void> {
    this.#mainClock.observe(postedAtMs);
    this.#postedAtMs = postedAtMs;
    try {
      const value: unknown = await Reflect.apply(this[method], this, args);
      if (id !== 0) this.#post(["value", id, value]);
    } catch (error) {
      if (id !== 0) this.#post(["error", id, toErrorRecord(error)]);
    }
  }

  tryAcquire(request: AcquireRequest, signalId: number | undefined): Promise<Grant | Refusal> {
    return this.#attempt("tryAcquire", request, signalId);
  }

  enqueue(request: AcquireRequest, signalId: number | undefined): Promise<Grant | Refusal> {
    return this.#attempt("enqueue", request, signalId);
  }

  abort(signalId: number): void {
    this.#signals.get(signalId)?.controller.abort();
    this.#signals.delete(signalId);
  }

  async renew(requests: readonly RenewRequest[]): Promise<readonly OutcomeRecord[]> {
    const renewals = await this.#standby.renewForCore(requests, this.#postedAtMs);
    return renewals.map(({ outcome }) => outcome);
  }

  async release(request: ReleaseRequest): Promise<ReleaseOutcome> {
    this.#standby.forget(request.holderId);
    return await this.#provider.release(request);
  }

  outliveProcess(claim: RenewRequest, cell: Int32Array): void {
    let result = FAILED;
    try {
      this.#provider.outliveProcess(claim);
      result = SUCCEEDED;
    } finally {
      Atomics.store(cell, 0, result);
      Atomics.notify(cell, 0);
    }
  }

  cover(request: RenewRequest, coverage: Coverage): void {
    this.#standby.cover(request, coverage);
  }

  uncover(holderId: string): void {
    this.#standby.forget(holderId);
  }

  async watch(name: string, watchId: number): Promise<void> {
    const watch = await this.#provider.watch(name, () => this.#post(["hint", watchId]));
    this.#watches.set(watchId, watch);
  }

  async unwatch(watchId: number): Promise<void> {
    const watch = this.#watches.get(watchId);
    this.#watches.delete(watchId);
    await watch?.[Symbol.asyncDispose]();
  }

  async listPage(listingId: number, request: ListRequest | undefined): Promise<LockState[]> {
    if (request)
      this.#listings.set(listingId, this.#provider.list(request)[Symbol.asyncIterator]());
    const listing = this.#listings.get(listingId);
    if (listing === undefined) {
      const message = "the worker thread was replaced during the listing; list the locks again";
      throw new LockError("BACKEND_UNAVAILABLE", message);
    }
    const page: LockState[] = [];
    while (page.length < PAGE_LENGTH) {
      const step = await listing.next();
      if (step.done) break;
      page.push(step.value);
    }
    return page;
  }

  async endListing(listingId: number): Promise<void> {
    const listing = this.#listings.get(listingId);
    this.#listings.delete(listingId);
    await listing?.return?.();
  }

  inspect(name: string): Promise<LockState> {
    return this.#provider.inspect(name);
  }

  breakLock(name: string, target: BreakTarget): Promise<boolean> {
    return this.#provider.breakLock(name, target);
  }

  ping(): Promise<void> {
    return this.#provider.ping();
  }

  doctor(): Promise<readonly Finding[]> {
    return this.#provider.doctor();
  }

  switchTokens(options?: Parameters<Methods["switchTokens"]>[0]): Promise<bigint> {
    return this.#provider.switchTokens(options);
  }

  syncClock(): void {
    // `receive` has already observed the time.
  }

  async close(): Promise<void> {
    this.#standby.stop();
    await this.#provider[Symbol.asyncDispose]();
  }

  async #attempt(
    method: "tryAcquire" | "enqueue",
    request: AcquireRequest,
    signalId: number | undefined,
  ): Promise<Grant | Refusal> {
    const shared = signalId === undefined ? undefined : this.#useSignal(signalId);
    const sent = shared ? { ...request, signal: shared.controller.signal } : request;
    let response: Grant | Refusal;
    try {
      response = await this.#provider[method](sent as EnqueueRequest);
    } finally {
      if (shared) shared.requestCount -= 1;
    }
    if (!response.granted) return { ...response };
    // After a refusal or a fault, core either reuses the signal or aborts it.
    if (shared?.requestCount === 0) this.#signals.delete(signalId as number);
    const { name, holderId, ttlMs, share } = request;
    const { state, validMs } = response;
    const sentAtMs = this.#mainClock.convert(response.sentAtMs);
    this.#standby.onGrant(
      { name, holderId, ttlMs, ...(share && { share }), ...(state !== undefined && { state }) },
      sentAtMs + validMs,
    );
    return { ...response, sentAtMs };
  }

  #useSignal(signalId: number): SharedSignal {
    const shared = this.#signals.get(signalId) ?? {
      controller: new AbortController(),
      requestCount: 0,
    };
    shared.requestCount += 1;
    this.#signals.set(signalId, shared);
    return shared;
  }
}
