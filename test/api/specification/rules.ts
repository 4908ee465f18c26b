import type { ShareOptions } from "../../../packages/core/dist/index.js";
import { supports, TIMEOUTS } from "../subject.ts";
import {
  type Call,
  type Client,
  type Hold,
  type IdleWait,
  isInUse,
  isSingleAttempt,
  type State,
  takesCallback,
} from "./state.ts";

/*
 * The specification of the public API. Each generator yields the violations of its rules as
 * "rule: details". No rule depends on the backend except through declared capabilities, and no rule
 * requires anything to happen quickly.
 */

/** The `minHoldMs` of calls that have a minimum hold, and the `everyMs` of jobs that succeed. */
export const MINIMUM_HOLD_MS = 60;
/** Servers round expiry times to whole milliseconds. */
const ROUNDING_MS = 2;

/** The codes with which a call that starts now must reject. Empty if the call is acceptable. */
export function* requiredErrors({ client, request, outer, names }: Call): Generator<string> {
  if (outer === undefined) {
    if (!supports(client.locks.capabilities, request.mode)) yield "UNSUPPORTED";
    if (client.shutdown !== undefined) yield "PROVIDER_CLOSED";
    return;
  }
  if (hasAbortedSignals(client)) yield* ["PROVIDER_CLOSED", "LEASE_LOST"];
  if (names.some((name) => outer.broken.has(name))) yield "LEASE_LOST";
  if (!covers(outer.owner.request.mode, request.mode)) yield "UNSUPPORTED";
}

/** Rules for the instant at which a call gets its locks. */
export function* onEntry(state: State, call: Call, leases: Hold["leases"]): Generator<string> {
  if (call.requiredErrors.length > 0) {
    yield `${call.outer ? "reentrancy" : "admission"}: #${call.id} ran instead of rejecting with ${call.requiredErrors}`;
  }
  for (const { name, fencingToken } of leases) {
    if (call.outer === undefined) {
      yield* exclusion(state, call, name);
      yield* fifo(state, call, name);
      yield* minimumHold(state, call, name);
      yield* fencing(state, call, { name, fencingToken });
    } else if (fencingToken !== tokenOf(call.outer, name)) {
      yield `reentrancy: #${call.id} has a different token than its outer call`;
    }
  }
}

function* exclusion(state: State, call: Call, name: string): Generator<string> {
  const holders = [...holdersOf(state, name), call];
  // Grants can be observed out of order, so any of the holders may have been admitted last.
  if (
    holders.some((last) =>
      fitsBeside(
        last,
        holders.filter((other) => other !== last),
      ),
    )
  )
    return;
  const rule = holders.some(({ client }) => client.shutdown) ? "shutdown" : "exclusion";
  yield `${rule}: ${ids(holders)} hold ${name} together`;
}

/**
 * A call does not overtake an earlier call of its client, unless both can be granted together. After another call of the
 * client has stopped waiting, it may overtake calls in other modes, which cannot use that call's grant (G-07).
 */
function* fifo(state: State, call: Call, name: string): Generator<string> {
  const mayOvertake = state.calls.some(
    (other) => other !== call && other.client === call.client && mayHaveLeft(other, name),
  );
  const overtaken = waitersOf(state, name).filter(
    (other) =>
      other.client === call.client &&
      other.id < call.id &&
      // A set may still be waiting for another name, and a former leader rejoins at the back.
      other.names.length === 1 &&
      other.hold === undefined &&
      !mustStopWaiting(other) &&
      !fitsBeside(call, [other]) &&
      !(mayOvertake && !isSameMode(call, other)),
  );
  if (overtaken.length > 0) yield `fifo: #${call.id} overtook ${ids(overtaken)}`;
}

function* minimumHold(state: State, call: Call, name: string): Generator<string> {
  for (const { owner, broken } of conflictingHolds(state, call, name)) {
    if (!hasMinimumHold(owner) || broken.size > 0 || owner.client.shutdown) continue;
    if (performance.now() - owner.startedAtMs < MINIMUM_HOLD_MS - ROUNDING_MS) {
      yield `minimum hold: #${call.id} got ${name} during the minimum hold of #${owner.id}`;
    }
  }
}

function* fencing(
  state: State,
  call: Call,
  { name, fencingToken }: { name: string; fencingToken: bigint | undefined },
): Generator<string> {
  if (call.client.locks.capabilities.fencing === "none") return;
  for (const earlier of conflictingHolds(state, call, name)) {
    if ((fencingToken ?? 0n) <= (tokenOf(earlier, name) ?? 0n)) {
      yield `fencing: the token of #${call.id} is not above the token of #${earlier.owner.id}`;
    }
  }
}

/** Rules for the result of a call. */
export function* onSettled(call: Call): Generator<string> {
  const allowed = [...allowedOutcomes(call)];
  if (allowed.includes(call.outcome ?? "")) return;
  yield `result: ${call.request.method} #${call.id} ended with ${call.outcome}; allowed: [${allowed}]`;
}

function* allowedOutcomes(call: Call): Generator<string> {
  if (call.phase === "running") return;
  if (call.requiredErrors.length > 0) yield* call.requiredErrors;
  else if (call.phase === "waiting") yield* outcomesOfWaiting(call);
  else yield* outcomesOfWork(call);
}

function* outcomesOfWaiting(call: Call): Generator<string> {
  if (call.controller.signal.aborted) yield "ABORTED";
  // A former leader may be aborted before it has rejoined the election.
  if (call.hold && isAbortedLeader(call)) yield* outcomesOfWork(call);
  if (call.client.shutdown) yield* ["PROVIDER_CLOSED", "LEASE_LOST"];
  if (isSingleAttempt(call.request)) yield "refused";
  else if (call.outer === undefined && hasTimeout(call)) yield* TIMEOUTS;
}

function* outcomesOfWork(call: Call): Generator<string> {
  const { request, client } = call;
  const ownOutcome = request.fails ? "threw" : "returned";
  if (!takesCallback(request)) yield ownOutcome;
  else if (hasAbortedSignals(client)) yield* [ownOutcome, "PROVIDER_CLOSED", "LEASE_LOST"];
  else if (!isLost(call)) yield ownOutcome;
  else if (request.method === "lead") yield* [ownOutcome, "LEASE_LOST"];
  else yield request.fails ? "threw" : "LEASE_LOST";
}

/** Whether a leader whose callback ends now must rejoin the election instead of settling. */
export function rejoinsElection(call: Call): boolean {
  const { request, outer, controller } = call;
  return (
    request.method === "lead" && outer === undefined && isLost(call) && !controller.signal.aborted
  );
}

/** Rules for the instant at which `close()` resolves. */
export function* onClosed(state: State, client: Client): Generator<string> {
  const working = state.holds.filter(
    ({ owner, running }) =>
      owner.client === client && takesCallback(owner.request) && running.size > 0,
  );
  const held = working.flatMap((hold) => hold.owner.names.filter((name) => isInUse(hold, name)));
  const interrupted = client.report?.interrupted;
  if (held.length > 0 && client.shutdown !== "forced") {
    yield `shutdown: close() resolved while callbacks were running under ${held}`;
  }
  if (held.some((name) => !interrupted?.includes(name)) || (interrupted && working.length === 0)) {
    yield `shutdown: callbacks were running under [${held}], but the report lists ${interrupted}`;
  }
}

/** Rules for the instant at which `whenIdle()` resolves. */
export function* onIdle(state: State, wait: IdleWait): Generator<string> {
  const { client, timeoutMs, earlierCalls, result } = wait;
  if (result) {
    // At the timeout, a call that has just been rejected may not have settled yet.
    const isWaiting = ({ phase }: Call) => phase === "waiting" && timeoutMs === undefined;
    const busy = earlierCalls.filter((call) => isWorking(call) || isWaiting(call));
    if (busy.length > 0) yield `idle: whenIdle() resolved with true during ${ids(busy)}`;
  } else if (timeoutMs === undefined || !state.calls.some((call) => call.client === client)) {
    yield `idle: whenIdle() of client ${client.id} resolved with false without a cause`;
  }
}

/** A callback counts until it ends, but a plain lease only while it is valid. */
function isWorking(call: Call): boolean {
  if (call.phase !== "running") return false;
  return takesCallback(call.request) || !(isLost(call) || hasAbortedSignals(call.client));
}

/** Rules that hold between any two steps. */
export function* always(state: State): Generator<string> {
  for (const call of state.calls.filter(({ phase }) => phase === "running")) {
    yield* signalRules(call);
  }
}

function* signalRules(call: Call): Generator<string> {
  const { id, client, signal, hold, names } = call;
  const mustBeAborted = isLost(call) || hasAbortedSignals(client) || isAbortedLeader(call);
  const mayBeAborted = mustBeAborted || isAbortedLeader(hold?.owner ?? call);
  if (signal?.aborted) {
    if (!mayBeAborted) yield `signal: the signal of #${id} has aborted with ${signal.reason}`;
  } else if (mustBeAborted) {
    yield `signal: the signal of #${id} has not aborted`;
  } else if (
    hold?.leases.some(({ name, validForMs }) => names.includes(name) && validForMs === 0)
  ) {
    yield `reentrancy: #${id} is running without a valid lease, and its signal has not aborted`;
  }
}

function isAbortedLeader({ request, controller }: Call): boolean {
  return request.method === "lead" && controller.signal.aborted;
}

/** What must still happen without any further step. The program waits until nothing is left. */
export function* eventually(state: State): Generator<string> {
  for (const call of state.calls) {
    if (call.phase === "waiting" && mustStopWaiting(call))
      yield `progress: #${call.id} is still waiting`;
    if (call.phase === "finished" && call.hold?.running.size === 0)
      yield `progress: #${call.id} has not settled`;
  }
  for (const client of state.clients.filter(({ shutdown, report }) => shutdown && !report)) {
    if (hasSettledAll(state, client)) yield `progress: client ${client.id} has not closed`;
  }
  yield* overdueIdleWaits(state);
  yield* grantable(state);
}

function* overdueIdleWaits(state: State): Generator<string> {
  for (const { client, timeoutMs, result } of state.idleWaits) {
    if (result === undefined && (timeoutMs !== undefined || hasSettledAll(state, client))) {
      yield `idle: whenIdle() of client ${client.id} has not resolved`;
    }
  }
}

function hasSettledAll({ calls }: State, client: Client): boolean {
  return calls.every((call) => call.client !== client || call.phase === "settled");
}

/** If every waiter for a name could be granted, then one of them must be, whatever their order. */
function* grantable(state: State): Generator<string> {
  const waiting = state.calls.filter(({ phase }) => phase === "waiting");
  const fits = (call: Call) => call.names.every((name) => fitsBeside(call, holdersOf(state, name)));
  // A waiting set may hold one name while it waits for the other.
  const isLinked = waiting.some(({ names }) => names.length > 1);
  for (const name of new Set(waiting.flatMap(({ names }) => names))) {
    const competitors = isLinked ? waiting : waitersOf(state, name);
    if (!competitors.every(fits)) continue;
    const last = state.holds.findLast(({ owner }) => owner.names.includes(name))?.owner;
    const rule = last?.request.method === "once" ? "scheduled job" : "progress";
    yield `${rule}: ${name} should be available, but ${ids(competitors)} did not get it`;
  }
}

/** Rules for a whole run: a refusal needs a cause, and another refused attempt is not a cause. */
export function* atEnd({ calls }: State): Generator<string> {
  for (const refused of calls.filter(({ outcome }) => outcome === "refused")) {
    const earlier = calls.filter(
      (other) =>
        other.outcome !== "refused" &&
        other.requiredErrors.length === 0 &&
        other.startedAtMs < (refused.settledAtMs ?? 0) &&
        other.names.some((name) => refused.names.includes(name)),
    );
    // Requests that were abandoned or served by a local hand-off are cleaned up in the background.
    const leftNothing = (call: Call, index: number) =>
      call.outcome === "returned" &&
      !hasMinimumHold(call) &&
      call.client.shutdown === undefined &&
      (call.settledAtMs ?? 0) <
        Math.min((earlier[index + 1] ?? refused).startedAtMs, refused.startedAtMs);
    if (earlier.every(leftNothing)) {
      yield `refusal: #${refused.id} was refused although the lock was available`;
    }
  }
}

/** The calls that are entitled to `name` now. */
function holdersOf({ holds }: State, name: string): Call[] {
  const owners = holds.filter((hold) => isInUse(hold, name)).map(({ owner }) => owner);
  // close() waits for callbacks, but it cannot know when a plain lease is no longer in use.
  return owners.filter(({ client, request }) =>
    takesCallback(request) ? client.shutdown !== "forced" : !hasAbortedSignals(client),
  );
}

export function waitersOf({ calls }: State, name: string): Call[] {
  return calls.filter(({ phase, names }) => phase === "waiting" && names.includes(name));
}

function conflictingHolds({ holds }: State, call: Call, name: string): Hold[] {
  return holds.filter(
    ({ owner }) => owner.names.includes(name) && (isExclusive(owner) || isExclusive(call)),
  );
}

/** The admission rule: no holder is exclusive, and all units fit within the caller's own limit. */
function fitsBeside(call: Call, holders: readonly Call[]): boolean {
  const units = [call, ...holders].reduce((sum, { request }) => sum + unitsOf(request.mode), 0);
  return !holders.some(isExclusive) && units <= limitOf(call.request.mode);
}

/** A nested call never gets more than its outer call holds. */
function covers(held: ShareOptions, wanted: ShareOptions): boolean {
  return (
    limitOf(held) === 1 || (limitOf(wanted) >= limitOf(held) && unitsOf(wanted) <= unitsOf(held))
  );
}

function mustStopWaiting(call: Call): boolean {
  return call.outer !== undefined || [...allowedOutcomes(call)].length > 0;
}

/** Whether the call may have left the queue of `name` without a grant. A set does so when it cancels a request. */
function mayHaveLeft(call: Call, name: string): boolean {
  if (!call.names.includes(name)) return false;
  if (call.names.length > 1) return true;
  const canLeave = call.controller.signal.aborted || hasTimeout(call);
  return canLeave && (call.hold === undefined || call.request.method === "lead");
}

function isSameMode({ request: a }: Call, { request: b }: Call): boolean {
  return limitOf(a.mode) === limitOf(b.mode) && unitsOf(a.mode) === unitsOf(b.mode);
}

/** `lead` does not inherit the client's default timeout. */
function hasTimeout({ request, client }: Call): boolean {
  const inherited = request.method === "lead" ? undefined : client.defaultWaitMs;
  return Number.isFinite(request.waitMs ?? inherited);
}

function hasMinimumHold({ request }: Call): boolean {
  return request.method === "once" ? !request.fails : request.hasMinimumHold;
}

function hasAbortedSignals({ shutdown }: Client): boolean {
  return shutdown === "graceful" || shutdown === "forced";
}

function isLost({ names, hold }: Call): boolean {
  return names.some((name) => hold?.broken.has(name));
}

export function isExclusive({ request }: Call): boolean {
  return limitOf(request.mode) === 1;
}

function limitOf({ shared, atMost = 1 }: ShareOptions): number {
  return shared ? Number.POSITIVE_INFINITY : atMost;
}

function unitsOf({ units = 1 }: ShareOptions): number {
  return units;
}

function tokenOf({ leases }: Hold, name: string): bigint | undefined {
  return leases.find((lease) => lease.name === name)?.fencingToken;
}

function ids(calls: readonly Call[]): string {
  return calls.map(({ id }) => `#${id}`).join(", ");
}
