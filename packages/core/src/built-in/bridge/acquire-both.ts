import { LockError } from "../../api/lock-error.ts";
import { isTransient } from "../../engine/waiting/repeats.ts";
import { isNotApplied } from "../../provider/fault.ts";
import type {
  AcquireRequest,
  Grant,
  LockProvider,
  Refusal,
  Reply,
} from "../../provider/provider.ts";
import { renewOne } from "../../provider/renew-together.ts";
import { systemClock } from "../../time/clock.ts";
import { pairGrants } from "./paired-lock.ts";
import type { Reachability } from "./reachability.ts";
import type { TokenSwitch } from "./token-switch.ts";

const RENEW_DELAY_MS_MIN = 5;
/** A wait for less than this fraction of the TTL is not worth another renewal. */
const WAIT_FRACTION_MIN = 0.01;

export interface Sides {
  readonly from: LockProvider;
  readonly to: LockProvider;
  /** Undefined unless both backends have fencing tokens. */
  readonly tokenSwitch: TokenSwitch | undefined;
  readonly reachability: Reachability;
}

/** How to request the lock from each backend. */
interface Method {
  readonly acquireOn: (provider: LockProvider) => Reply<Grant | Refusal>;
  /** True if `acquireOn` can wait in the backend's queue. */
  readonly mayWait: boolean;
}

/** Acquires the lock on the old backend and then on the new one. The fixed order prevents deadlocks between bridges. */
export async function acquireBoth(
  sides: Sides,
  request: AcquireRequest,
  method: Method,
): Promise<Grant | Refusal> {
  const { from, to, tokenSwitch, reachability } = sides;
  const { acquireOn, mayWait } = method;
  const first = await acquireOld(sides, request, method);
  if (!first.granted) return first;
  const kept = keepRenewed({ from, to }, request, first);
  const clock = from.clock ?? systemClock;
  const startedAtMs = clock.monotonicMs();
  try {
    const second = await acquireOn(to);
    if (!second.granted) {
      if (second.why !== "held") reachability.isInDoubt = true;
      await releaseOrThrow(from, request, first);
      return second;
    }
    const token = await tokenSwitch?.choose(
      request,
      first.fencingToken ?? 0n,
      second.fencingToken ?? 0n,
    );
    // Core does not renew such a lease, so the wait must not use up its TTL on the old backend.
    const hasWaited = clock.monotonicMs() - startedAtMs > request.ttlMs * WAIT_FRACTION_MIN;
    if (!request.renewable && mayWait && !second.isAtOnce && hasWaited) await kept.renewLast();
    return pairGrants(await kept.stop(), second, token ?? first.fencingToken);
  } catch (error) {
    if (LockError.is(error) && isTransient(error)) {
      reachability.isInDoubt = true;
      // In an outage, core postpones its cleanup until its next round of retries.
      await releaseOrThrow(from, request, first).catch(() => undefined);
    }
    throw withUnknownOutcome(error);
  } finally {
    kept.stop().catch(() => undefined);
  }
}

/** Acquires the lock on the old backend. Rejects instead if the other backends turn out to be unavailable. */
async function acquireOld(
  { from, reachability }: Sides,
  request: AcquireRequest,
  { acquireOn, mayWait }: Method,
): Promise<Grant | Refusal> {
  if (reachability.isInDoubt) {
    await reachability.check(request);
    return await acquireOn(from);
  }
  const response = await acquireOn(from);
  // The holder may be an acquire that is failing on the new backend. A wait makes a single attempt before it queues.
  if (!mayWait && !response.granted && response.why === "held") await reachability.check(request);
  return response;
}

/**
 * Renews the old backend's grant until the pair is complete. `renewLast` renews it once more, immediately. `stop`
 * resolves with its latest validity, or rejects if either backend has reported a loss.
 */
function keepRenewed(
  { from, to }: Pick<Sides, "from" | "to">,
  request: AcquireRequest,
  first: Grant,
): { renewLast(): Promise<void>; stop(): Promise<Grant> } {
  const clock = from.clock ?? systemClock;
  let grant = first;
  let loss: string | undefined;
  let inFlight: Promise<void> | undefined;
  let isStopped = false;
  const schedule = () => {
    const leftMs = grant.sentAtMs + grant.validMs - clock.monotonicMs();
    const delayMs = Math.max(leftMs / 3, grant.validMs / 20, RENEW_DELAY_MS_MIN);
    return clock.setTimer(delayMs, () => {
      inFlight = renew();
    });
  };
  const renew = async (): Promise<void> => {
    const outcome = await renewOne(from, claimOf(request, first));
    if (outcome.status === "renewed") {
      grant = { ...grant, sentAtMs: outcome.sentAtMs, validMs: outcome.validMs };
    }
    // An unconfirmed renewal could arrive late and undo an extension. Core did not send it, so the grant must report it.
    if (outcome.status !== "renewed" || outcome.mayRepeat) grant = { ...grant, mayRepeat: true };
    if (outcome.status === "lost") loss = `${from.name}: ${outcome.why}`;
    else if (!isStopped) timer = schedule();
  };
  let timer = schedule();
  // Core cannot match a loss to this holder until it has received the grant.
  const lossWatches = [from, to].map((side) =>
    side.onLoss?.(({ holderId, why }) => {
      if (holderId === request.holderId) loss = `${side.name}: ${why}`;
    }),
  );
  const stopRenewing = (): Promise<void> | undefined => {
    isStopped = true;
    timer.cancel();
    return inFlight;
  };
  return {
    async renewLast() {
      await stopRenewing();
      if (loss === undefined) await renew();
    },
    async stop() {
      await stopRenewing();
      for (const watch of lossWatches) watch?.[Symbol.dispose]();
      if (loss === undefined) return grant;
      throw unavailable(request, `was lost during the wait (${loss})`);
    },
  };
}

async function releaseOrThrow(
  provider: LockProvider,
  request: AcquireRequest,
  grant: Grant,
): Promise<void> {
  try {
    const outcome = await provider.release({ ...claimOf(request, grant), inDoubt: false });
    if (outcome !== "unknown") return;
  } catch (error) {
    if (!isNotApplied(error)) throw error;
  }
  throw unavailable(
    request,
    `was refused by the new backend, and ${provider.name} did not confirm its release`,
  );
}

/** The lock may still be held on either backend. The outcome `unknown` makes core release it on both. */
function withUnknownOutcome(error: unknown): unknown {
  if (!LockError.is(error)) return error;
  const { code, message, lockName, cause, votes } = error;
  return new LockError(code, message, { lockName, cause, votes, outcome: "unknown" });
}

function claimOf({ name, holderId, ttlMs, share }: AcquireRequest, { state }: Grant) {
  return { name, holderId, ttlMs, ...(share && { share }), ...(state !== undefined && { state }) };
}

function unavailable({ name: lockName }: AcquireRequest, text: string): LockError {
  return new LockError("BACKEND_UNAVAILABLE", `lock ${JSON.stringify(lockName)} ${text}`, {
    lockName,
  });
}
