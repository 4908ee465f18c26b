import type { EventEmitter } from "node:events";
import { Socket } from "node:net";
import { queryObjects } from "node:v8";

/** Counts, by kind, of the process resources that a library must free when it is closed. */
export type Inventory = ReadonlyMap<string, number>;

/** Patterns that match the inspected form of an active timer and an open socket. */
const LIVE_TIMER = /_destroyed: false/;
const OPEN_SOCKET = /\[Symbol\(kHandle\)\]: \[/;
/** Short-lived resources that Node.js manages internally. */
const IGNORED: ReadonlySet<string> = new Set([
  "FSReqCallback",
  "FSReqPromise",
  "GetAddrInfoReqWrap",
  "Immediate",
]);

/**
 * Counts the active resources, all timers and sockets in the heap (including unref'd ones), and the listeners on
 * `process`.
 */
export function takeInventory(): Inventory {
  const counts = new Map<string, number>();
  const count = (kind: string, by = 1): void => {
    counts.set(kind, (counts.get(kind) ?? 0) + by);
  };
  for (const type of process.getActiveResourcesInfo()) if (!IGNORED.has(type)) count(type);
  count("timer", inHeap(timerClass(), LIVE_TIMER));
  count("socket", inHeap(Socket, OPEN_SOCKET));
  count("listener on the process", listenerCount(process));
  return counts;
}

/** Describes each kind of resource whose count has increased. */
export function increases(before: Inventory, after: Inventory): readonly string[] {
  return [...after]
    .map(([kind, count]) => ({ kind, extra: count - (before.get(kind) ?? 0) }))
    .filter(({ extra }) => extra > 0)
    .map(({ kind, extra }) => `process: ${extra} ${kind} more than before`);
}

/** Returns the total number of listeners for all events. */
export function listenerCount(...emitters: readonly EventEmitter[]): number {
  return emitters
    .flatMap((emitter) => emitter.eventNames().map((event) => emitter.listenerCount(event)))
    .reduce((sum, count) => sum + count, 0);
}

/** Counts the reachable instances of a class, whether or not they keep the process alive. */
function inHeap(type: new () => object, inUse: RegExp): number {
  const found = queryObjects(type, { format: "summary" });
  return found.filter((object) => inUse.test(object)).length;
}

/** Node.js does not export the Timeout class. */
function timerClass(): new () => NodeJS.Timeout {
  const timer = setTimeout(() => {}, 0);
  clearTimeout(timer);
  return timer.constructor as new () => NodeJS.Timeout;
}
