import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, beforeAll } from "vitest";

/** A closed socket takes a few event loop iterations to disappear, which can be slow on a busy machine. */
const SETTLE_MS_MAX = 10_000;
const LOOK_EVERY_MS = 20;
/** Resources that Node and the test runner manage themselves. Timers are tracked separately. */
const IGNORED = new Set([
  "FSReqCallback",
  "FSReqPromise",
  "GetAddrInfoReqWrap",
  "Immediate",
  "Timeout",
]);

/** Records the timers that tests create; the runner uses the original functions. Installed once per process. */
const shared = globalThis as { holdfastTimers?: Set<NodeJS.Timeout> };
const isFirst = shared.holdfastTimers === undefined;
shared.holdfastTimers ??= new Set();
const timers = shared.holdfastTimers;
if (isFirst) {
  globalThis.setTimeout = recording(globalThis.setTimeout);
  globalThis.setInterval = recording(globalThis.setInterval);
}

let openedBefore: ReadonlyMap<string, number>;

beforeAll(() => {
  openedBefore = openHandles();
});

/**
 * Fails a test file that leaks a socket, child process, pipe or timer that keeps the process alive. Setup files
 * register first and `afterAll` hooks run in reverse, so this runs after the file's own cleanup.
 */
afterAll(async () => {
  let left = [...handlesLeft(), ...timersLeft()];
  for (let waitedMs = 0; left.length > 0 && waitedMs < SETTLE_MS_MAX; waitedMs += LOOK_EVERY_MS) {
    await sleep(LOOK_EVERY_MS);
    left = [...handlesLeft(), ...timersLeft()];
  }
  for (const timer of timers) clearTimeout(timer);
  timers.clear();
  if (left.length > 0) throw new Error(`left open at the end of the file: ${left.join(", ")}`);
});

function recording<Set extends typeof setTimeout | typeof setInterval>(original: Set): Set {
  const recorder = (...call: Parameters<Set>) => {
    const timer = Reflect.apply(original, globalThis, call);
    timers.add(timer);
    return timer;
  };
  return Object.defineProperties(recorder, Object.getOwnPropertyDescriptors(original)) as Set;
}

/** The timers that keep the process alive. A closed driver may keep its timers for a few more seconds. */
function timersLeft(): string[] {
  for (const timer of timers) {
    // Node has no public API to check whether a timer has fired or been cleared.
    if ((timer as { _destroyed?: boolean })._destroyed !== false) timers.delete(timer);
  }
  const count = [...timers].filter((timer) => timer.hasRef()).length;
  return count === 0 ? [] : [`${count} Timeout`];
}

function handlesLeft(): string[] {
  return [...openHandles()]
    .map(([type, count]) => ({ type, extra: count - (openedBefore.get(type) ?? 0) }))
    .filter(({ extra }) => extra > 0)
    .map(({ type, extra }) => `${extra} ${type}`);
}

function openHandles(): Map<string, number> {
  const counts = new Map<string, number>();
  for (const type of process.getActiveResourcesInfo()) {
    if (!IGNORED.has(type)) counts.set(type, (counts.get(type) ?? 0) + 1);
  }
  return counts;
}
