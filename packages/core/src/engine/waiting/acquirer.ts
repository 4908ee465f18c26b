import { type AttemptEvent, events } from "../../api/events.ts";
import type { Ticket } from "../../api/lease.ts";
import { LockError } from "../../api/lock-error.ts";
import type {
  AcquireRequest,
  EnqueueRequest,
  Grant,
  Refusal,
  RenewOutcome,
  Reply,
} from "../../provider/provider.ts";
import { renewOne } from "../../provider/renew-together.ts";
import { deadlineMs, renewalMs } from "../../time/deadline.ts";
import type { CallTrace } from "../calls/call-trace.ts";
import { Holding } from "../lease/holding.ts";
import { type InDoubt, inDoubtLimit } from "../lease/in-doubt.ts";
import { NewAcquire, NewRelease } from "../lease/requests.ts";
import type { AcquireSettings, Settings } from "../options/settings.ts";
import { shareOf } from "../options/share-options.ts";
import { ForeignTurns } from "./foreign-turns.ts";

/** The result of an attempt: a currently valid lock, or a refusal. */
type AttemptResult = Holding | Refusal;

/** How to send one request, and the callbacks for its result. */
interface Attempt {
  readonly join: boolean;
  /** True if the caller waits through outages. */
  readonly isWait: boolean;
  readonly signal: AbortSignal | undefined;
  readonly settle: (answer: AttemptResult) => void;
  readonly fail: (error: LockError) => void;
}

/** A request and its send time. */
class SentRequest {
  readonly request: AcquireRequest;
  /** Recorded only while the `holdfast:attempt` channel has subscribers. */
  readonly startedMs: number | undefined;
  readonly trace: CallTrace | undefined;

  constructor(request: AcquireRequest, startedMs: number | undefined, trace?: CallTrace) {
    this.trace = trace;
    this.request = request;
    this.startedMs = startedMs;
  }
}

/**
 * Sends single requests to the provider. It rejects grants that expired in transit and starts the cleanup of unknown
 * outcomes.
 */
export class Acquirer {
  /** Defined if other libraries poll for the same locks. */
  readonly foreignTurns: ForeignTurns | undefined;
  readonly #settings: Settings;
  readonly #inDoubt: InDoubt;

  constructor(settings: Settings, inDoubt: InDoubt) {
    this.#settings = settings;
    this.#inDoubt = inDoubt;
    const { foreignHolders } = settings.provider.capabilities;
    this.foreignTurns = foreignHolders ? new ForeignTurns(settings) : undefined;
  }

  /** True if `limits.inDoubtMax` has been reached. */
  get #isFull(): boolean {
    return this.#inDoubt.size >= this.#settings.limits.inDoubtMax;
  }

  get canEnqueue(): boolean {
    return this.#settings.provider.enqueue !== undefined && this.foreignTurns === undefined;
  }

  /** True if a request in the backend's queue stays there until it is granted. */
  get queuesWaiters(): boolean {
    return this.#settings.provider.capabilities.waiting === "queue";
  }

  /** True if waiters poll, in which case a new request can overtake them. */
  get polls(): boolean {
    return this.#settings.provider.capabilities.waiting === "poll";
  }

  /**
   * Sends one attempt with a new holder ID, or joins the backend's queue. It uses callbacks because every additional
   * promise measurably slows an uncontended acquire.
   */
  send(name: string, settings: AcquireSettings, attempt: Attempt): void {
    const { join, signal, settle, fail } = attempt;
    const { provider, elapsed } = this.#settings;
    const sent = this.#prepare(name, settings, signal);
    const { request } = sent;
    const end = (toResult: () => AttemptResult): void => {
      let answer: AttemptResult;
      try {
        answer = toResult();
      } catch (error) {
        fail(error as LockError);
        return;
      }
      settle(answer);
    };
    if (this.#isFull) {
      // Cleanups accumulate only while the backend does not respond, so a wait treats the limit as an outage.
      const code = attempt.isWait ? "BACKEND_UNAVAILABLE" : "LIMIT_EXCEEDED";
      Promise.reject(inDoubtLimit(this.#settings, name, code)).catch(fail);
      return;
    }
    const reply = this.#call(
      () => (join && provider.enqueue?.(request as EnqueueRequest)) || provider.tryAcquire(request),
    );
    if ("granted" in reply && !join) {
      // A synchronous grant was issued just now, so the clock need not be read again.
      end(() => this.#toResult(sent, reply, Number.NEGATIVE_INFINITY));
      return;
    }
    Promise.resolve(reply).then(
      (answer) =>
        end(() => {
          if (!isResponse(answer)) return this.#fault(sent, new TypeError("invalid response"));
          return this.#toResult(sent, answer, elapsed.nowWatchfulMs());
        }),
      (error: unknown) => end(() => this.#fault(sent, error)),
    );
  }

  /** Releases a grant that no caller needs. Resolves after the first attempt; retries continue in the background. */
  discard(holding: Holding): Promise<void> {
    holding.ended = true;
    return this.#inDoubt.begin(new NewRelease(holding), holding.trace);
  }

  /**
   * Takes over a detached lock by renewing it. Rejects with `LEASE_LOST` if the lock has ended, or with
   * `BACKEND_UNAVAILABLE`, after which the ticket is still usable.
   */
  async adopt(ticket: Ticket): Promise<Holding> {
    const { provider, elapsed, allowance } = this.#settings;
    const { name, holderId, ttlMs, renewable, state } = ticket;
    const share = ticket.share && shareOf(ticket.share);
    const claim = { name, holderId, ttlMs, ...(share && { share }) };
    const request = { ...claim, ...(state !== undefined && { state }) };
    const outcome = await renewOne(provider, request);
    if (outcome.status !== "renewed") throw notAdopted(name, outcome);
    const { validMs, fencingToken = optionalToken(ticket) } = outcome;
    const acceptedAtMs = elapsed.nowWatchfulMs();
    const sentAtMs = elapsed.at(outcome.sentAtMs);
    const endMs = deadlineMs(sentAtMs, { validMs, ttlMs }, allowance);
    const grant = { ttlMs, validMs, fencingToken, ...(state === undefined ? {} : { state }) };
    const holding = new Holding({ ...claim, renewable }, grant, {
      acceptedAtMs,
      deadlineMs: endMs,
      renewAtMs: renewable ? renewalMs(sentAtMs, validMs, endMs) : Number.POSITIVE_INFINITY,
    });
    if (holding.acceptedAtMs < holding.deadlineMs) return holding;
    void this.discard(holding);
    throw notAdopted(name, { status: "lost", why: "expired" });
  }

  #prepare(name: string, settings: AcquireSettings, signal: AbortSignal | undefined): SentRequest {
    const { random, elapsed, allowance, fenceBase } = this.#settings;
    // Detects an earlier system suspend now, so that it is not subtracted from this grant's validity.
    elapsed.nowWatchfulMs();
    const request = new NewAcquire(name, random.holderId(), settings);
    if (allowance !== undefined) request.allowance = allowance;
    if (fenceBase !== 0n) request.fenceBase = fenceBase;
    if (signal !== undefined) request.signal = signal;
    if (this.#settings.freeOnExit && settings.renewable && settings.minHoldMs === undefined) {
      request.freeOnExit = true;
    }
    return new SentRequest(
      request,
      events.attempt.hasSubscribers ? elapsed.nowMs() : undefined,
      settings.trace,
    );
  }

  /** Converts a synchronous throw to a rejection, and any other unexpected result to a promise. */
  #call(send: () => Reply<Grant | Refusal>): Reply<Grant | Refusal> {
    try {
      const reply: unknown = send();
      if (isResponse(reply)) return reply;
      return Promise.resolve(reply as PromiseLike<Grant | Refusal>);
    } catch (error) {
      return Promise.reject(error);
    }
  }

  #toResult(sent: SentRequest, answer: Grant | Refusal, nowMs: number): AttemptResult {
    if (!answer.granted) {
      this.#publish(sent, answer.why);
      return answer;
    }
    const { request } = sent;
    const sentAtMs = this.#settings.elapsed.at(answer.sentAtMs);
    const endMs = deadlineMs(sentAtMs, answer, this.#settings.allowance);
    const holding = new Holding(request, answer, {
      acceptedAtMs: Math.max(nowMs, sentAtMs),
      deadlineMs: endMs,
      renewAtMs: request.renewable
        ? renewalMs(sentAtMs, answer.validMs, endMs)
        : Number.POSITIVE_INFINITY,
    });
    holding.trace = sent.trace;
    if (holding.deadlineMs > holding.acceptedAtMs) {
      this.#publish(sent, "granted");
      return holding;
    }
    void this.discard(holding);
    throw this.#tooLate(sent, answer.ttlMs);
  }

  #tooLate(sent: SentRequest, ttlMs: number): LockError {
    const { name } = sent.request;
    const error = new LockError(
      "BACKEND_UNAVAILABLE",
      `lock ${JSON.stringify(name)} was granted too late: its TTL of ${ttlMs} ms expired ` +
        "before the response arrived, so it is being released; increase ttlMs",
      { lockName: name, outcome: "unknown" },
    );
    this.#publish(sent, "fault", error);
    return error;
  }

  /** Throws the failure as a `LockError`, after starting the cleanup if the outcome is unknown. */
  #fault(sent: SentRequest, reason: unknown): never {
    const { name, holderId, ttlMs, share } = sent.request;
    const error = LockError.is(reason) ? reason : this.#unexpectedError(name, reason);
    if (error.outcome !== "not-applied") {
      const request = { name, holderId, ttlMs, inDoubt: true, ...(share && { share }) };
      void this.#inDoubt.release(request, sent.trace);
    }
    this.#publish(sent, "fault", error);
    throw error;
  }

  /**
   * Wraps an error that is not a `LockError`. Its message is dropped, because drivers include command arguments such
   * as the holder ID.
   */
  #unexpectedError(lockName: string, reason: unknown): LockError {
    const errorName = reason instanceof Error ? reason.name : "not an Error object";
    return new LockError(
      "BACKEND_UNAVAILABLE",
      `provider ${this.#settings.provider.name} failed with an unexpected error (${errorName})`,
      { lockName, outcome: "unknown" },
    );
  }

  #publish(sent: SentRequest, answer: AttemptEvent["answer"], error?: LockError): void {
    if (sent.startedMs === undefined) return;
    const { elapsed, provider } = this.#settings;
    events.attempt.publish(
      {
        name: sent.request.name,
        provider: provider.name,
        answer,
        tookMs: elapsed.nowMs() - sent.startedMs,
        ...(error === undefined ? {} : { code: error.code, outcome: error.outcome }),
      },
      sent.trace,
    );
  }
}

function isResponse(reply: unknown): reply is Grant | Refusal {
  return typeof reply === "object" && reply !== null && "granted" in reply;
}

function optionalToken({ serverToken }: Ticket): bigint | undefined {
  return serverToken === undefined ? undefined : BigInt(serverToken);
}

function notAdopted(
  lockName: string,
  outcome: Exclude<RenewOutcome, { readonly status: "renewed" }>,
): LockError {
  const lock = JSON.stringify(lockName);
  if (outcome.status === "lost") {
    const message = `lock ${lock} cannot be adopted because its lease has ended: ${outcome.why}`;
    return new LockError("LEASE_LOST", message, { lockName, why: outcome.why });
  }
  return new LockError(
    "BACKEND_UNAVAILABLE",
    `lock ${lock} was not adopted: the backend did not respond; retry with the same ticket`,
    {
      lockName,
      outcome: "unknown",
      cause: LockError.is(outcome.cause) ? outcome.cause : undefined,
    },
  );
}
