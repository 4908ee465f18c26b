import { setImmediate as nextTurn, setTimeout as sleepMs } from "node:timers/promises";
import pTimeout from "p-timeout";
import { hostUs } from "../harness/machine/host-clock.ts";
import type { Arrival, Call } from "./arrivals.ts";

/** A client that is behind its schedule handles responses after this many requests. */
const BURST_COUNT_MAX = 64;

export type UsingLock = (name: string, work: () => Promise<void>) => Promise<unknown>;

/** The requests of one slice. */
export interface Schedule {
  readonly arrivals: readonly Arrival[];
  readonly namePrefix: string;
  readonly waitMsMax: number;
}

interface Control {
  /** The start of the slice on the host's clock. */
  readonly startUs: number;
  readonly signal: AbortSignal;
  readonly onError: (error: unknown) => void;
}

/** Sends each request when it is due, whether or not earlier requests have ended. */
export async function serveArrivals(
  usingLock: UsingLock,
  { arrivals, namePrefix, waitMsMax }: Schedule,
  { startUs, signal, onError }: Control,
): Promise<readonly Call[]> {
  const nowMs = () => (hostUs() - startUs) / 1000;
  const isOverdue = ({ dueMs }: Call) => nowMs() - dueMs > waitMsMax;
  const hold = async (call: Call): Promise<void> => {
    // Most other libraries cannot cancel a wait, so a late grant is released at once instead.
    if (isOverdue(call)) return;
    call.grantedMs = nowMs();
    if (call.holdMs > 0) await sleepMs(call.holdMs);
    call.endedMs = nowMs();
  };
  const send = async (call: Call): Promise<void> => {
    try {
      await usingLock(`${namePrefix}${call.name}`, () => hold(call));
      if (call.endedMs !== undefined) call.outcome = "served";
    } catch (error) {
      call.outcome = "failed";
      onError(error);
    }
  };
  const calls = arrivals.map((arrival): Call => ({ ...arrival, outcome: "unfinished" }));
  const running: Promise<void>[] = [];
  for (const [index, call] of calls.entries()) {
    if (index % BURST_COUNT_MAX === 0) await nextTurn();
    while (nowMs() < call.dueMs) await sleepMs(Math.max(1, call.dueMs - nowMs()));
    if (signal.aborted) break;
    call.sentMs = nowMs();
    if (!isOverdue(call)) running.push(send(call));
  }
  const holdMsMax = arrivals.reduce((longest, { holdMs }) => Math.max(longest, holdMs), 0);
  await pTimeout(Promise.all(running), { milliseconds: waitMsMax + holdMsMax, message: false });
  return calls;
}

/** Sends each request as soon as the previous one has ended, until one is not served or `limitMs` has passed. */
export async function serveInSequence(
  usingLock: UsingLock,
  schedule: Schedule,
  control: Control & { readonly limitMs: number },
): Promise<readonly Call[]> {
  const calls: Call[] = [];
  for (const arrival of schedule.arrivals) {
    const dueMs = Math.max(0, (hostUs() - control.startUs) / 1000);
    if (dueMs > control.limitMs || (calls.at(-1)?.outcome ?? "served") !== "served") break;
    const arrivals = [{ ...arrival, dueMs }];
    calls.push(...(await serveArrivals(usingLock, { ...schedule, arrivals }, control)));
  }
  return calls;
}
