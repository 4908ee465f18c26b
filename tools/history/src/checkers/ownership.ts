import { byName } from "../by-name.ts";
import type { Call } from "../call.ts";
import { countWhile } from "../count-while.ts";
import type { HistoryEvent, Operation } from "../history-event.ts";
import { type Belief, type Hold, holdsOf } from "../hold.ts";
import type { Violation } from "../violation.ts";

/**
 * Checks that only the holder can renew or release a lock. A successful call is a violation if:
 *
 * - the acquire of its hold failed;
 * - a conflicting holder has acquired the lock since, so the call recreated the lock or took it over;
 * - it began after a successful release; or
 * - it is a renewal that began after the loss was reported.
 */
export function checkOwnership(history: readonly HistoryEvent[]): readonly Violation[] {
  return [...byName(holdsOf(history)).values()].flatMap((holds) => {
    const starts = holds.flatMap(({ believed }) => believed.slice(0, 1));
    starts.sort((one, other) => one.startNs - other.startNs);
    const exclusive = starts.filter(({ hold }) => hold.share === undefined);
    return holds.flatMap((hold) => offences(hold, hold.share === undefined ? starts : exclusive));
  });
}

function offences(hold: Hold, starts: readonly Belief[]): readonly Violation[] {
  const succeeded = hold.calls.filter(
    ({ invoke: { operation }, end }) =>
      end?.phase === "ok" && (operation === "renew" || operation === "release"),
  );
  const ends: Ends = { released: firstOk(hold, "release"), lost: firstOk(hold, "lost") };
  return succeeded.flatMap((call) => {
    const offence = offenceOf(hold, call, ends) ?? laterHolder(hold, call, starts);
    return offence === undefined ? [] : [violation(hold, call, offence)];
  });
}

/** Why a call should have failed, and the events that prove it. */
interface Offence {
  readonly although: string;
  readonly proof: readonly HistoryEvent[];
}

/** The events that end a hold permanently. */
interface Ends {
  readonly released: HistoryEvent | undefined;
  readonly lost: HistoryEvent | undefined;
}

function firstOk({ events }: Hold, what: Operation): HistoryEvent | undefined {
  return events.find(({ operation, phase }) => operation === what && phase === "ok");
}

function offenceOf(hold: Hold, { invoke }: Call, { released, lost }: Ends): Offence | undefined {
  if (hold.completed?.phase === "fail") {
    return { although: "its acquire had failed", proof: [] };
  }
  if (released !== undefined && released.atNs < invoke.atNs) {
    return { although: "it was released", proof: [released] };
  }
  if (invoke.operation !== "renew" || lost === undefined || lost.atNs >= invoke.atNs) {
    return undefined;
  }
  return { although: "its loss was reported", proof: [lost] };
}

/** Finds a conflicting holder that acquired the lock between this hold's grant and the call. */
function laterHolder(hold: Hold, { invoke }: Call, starts: readonly Belief[]): Offence | undefined {
  if (hold.granted === undefined) return undefined;
  let index = countWhile(starts, ({ startNs }) => startNs < invoke.atNs) - 1;
  if (starts[index]?.hold === hold) index -= 1;
  const successor = starts[index];
  if (successor === undefined || successor.startNs <= hold.granted.atNs) return undefined;
  const although = `${successor.hold.hold} had acquired the lock since`;
  return { although, proof: [successor.from] };
}

function violation(hold: Hold, { invoke, end }: Call, { although, proof }: Offence): Violation {
  const acquire = hold.events.filter(({ operation }) => operation === "acquire");
  const events = [...acquire, ...proof, invoke, ...(end === undefined ? [] : [end])];
  return {
    checker: "ownership",
    name: hold.name,
    message: `a ${invoke.operation} of ${hold.hold} succeeded although ${although}`,
    events: events.sort((one, other) => one.atNs - other.atNs),
  };
}
