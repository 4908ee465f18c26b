import assert from "node:assert/strict";
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { setImmediate as nextTurn } from "node:timers/promises";
import type { AcquireOptions, LostEvent } from "../../../packages/core/dist/index.js";
import { PATIENCE_MS } from "../subject.ts";
import {
  type Call,
  leader,
  once,
  permit,
  reader,
  set,
  tryUsing,
  unrenewed,
  using,
  type Work,
} from "./calls.ts";
import type { Route, Trial } from "./routes.ts";

const DEFAULT_TTL_MS = 10_000;
/** The TTL that the manual recommends for synchronous work. No renewal is due during a check. */
const LONG_TTL_MS = 60_000;
/** A busy machine can pause the process between the grant and the first line of the callback. */
const PAUSE_MS_MAX = 250;
/** Some servers report the remaining time in whole seconds, by a clock that is known to one second. */
const SERVER_TIME_ERROR_MS = 2_000;
const SESSION_HOLD_MS = 1_000;
const RESULT = "the result";

/** A promise of the API, for one kind of call. */
export interface Check {
  readonly title: string;
  readonly call: Call;
  readonly options: AcquireOptions;
  run(route: Route, trial: Trial): Promise<void>;
}

export const CHECKS: readonly Check[] = [
  ...[using, reader, permit, unrenewed, set, leader].flatMap((call) => [
    check("G-16 starts with half of the default TTL", call, startsWithHalfTtl),
    longCheck("G-16 starts with half of a long TTL", call, startsWithHalfTtl),
  ]),
  check("G-17 reports a loss", using, reportsLoss),
  ...[using, reader, set, tryUsing].map((call) =>
    longCheck("G-17 reports a loss that only the release finds", call, reportsLoss),
  ),
  longCheck("G-17 knows at once that its process broke the lock", using, knowsOwnBreak),
  ...[tryUsing, once].map((call) => check("G-18 runs the job", call, startsWithHalfTtl)),
  longCheck("is visible to inspect, and safe from an earlier incarnation", using, isInspected),
  check("keeps its minimum hold", using, keepsMinimumHold),
];

/** The checks in which another process inspects or breaks the lock. */
export function involvesPeer({ run }: Check): boolean {
  return run === reportsLoss || run === isInspected;
}

function check(title: string, call: Call, run: Check["run"]): Check {
  const options = { ...call.options, waitMs: PATIENCE_MS, description: "history" };
  return { title: `${call.title}: ${title}`, call, options, run };
}

function longCheck(title: string, call: Call, run: Check["run"]): Check {
  const short = check(title, call, run);
  return { ...short, options: { ...short.options, ttlMs: LONG_TTL_MS } };
}

function startsWithHalfTtl(route: Route, trial: Trial): Promise<void> {
  const { ttlMs = DEFAULT_TTL_MS } = trial.options;
  return keepsLock(route, trial, async ({ validForMs }) => {
    assert.ok(validForMs >= ttlMs / 2 - PAUSE_MS_MAX, `valid for ${Math.round(validForMs)} ms`);
  });
}

function reportsLoss(route: Route, trial: Trial): Promise<void> {
  return losesLock(route, trial, async () => {
    assert.ok(await trial.peer.breakLock(trial.name, { any: true }), "breakLock found no holder");
  });
}

function knowsOwnBreak(route: Route, trial: Trial): Promise<void> {
  return losesLock(route, trial, async ({ signal }) => {
    assert.ok(await trial.locks.breakLock(trial.name, { any: true }), "breakLock found no holder");
    assert.ok(signal.aborted, "the signal is not aborted");
  });
}

async function isInspected(route: Route, trial: Trial): Promise<void> {
  const { locks, peer, name, options } = trial;
  await keepsLock(route, trial, async (lease) => {
    const deadlineMs = performance.now() + lease.validForMs;
    for (const client of [locks, peer]) {
      const { held, description = options.description, remainingMs } = await client.inspect(name);
      assert.deepEqual({ held, description }, { held: true, description: options.description });
      const leftMs = deadlineMs - performance.now() - SERVER_TIME_ERROR_MS;
      assert.ok((remainingMs ?? leftMs) >= leftMs, `the backend keeps it for ${remainingMs} ms`);
    }
    const incarnation = trial.earlierIncarnation;
    if (incarnation === undefined) return;
    assert.ok(!(await peer.breakLock(name, { incarnation })), "an earlier incarnation broke it");
  });
  assert.ok(!(await peer.inspect(name)).held, "held after the release");
}

async function keepsMinimumHold(route: Route, trial: Trial): Promise<void> {
  const { locks, peer, name, options } = trial;
  if (locks.capabilities.endsBy === "session") return await staysForMinimumHold(route, trial);
  await keepsLock(
    route,
    { ...trial, options: { ...options, minHoldMs: LONG_TTL_MS } },
    async () => {},
  );
  assert.ok((await peer.tryAcquire(name)) === undefined, "another process acquired the lock");
  const { remainingMs = 0 } = await peer.inspect(name);
  assert.ok(remainingMs > LONG_TTL_MS / 2, `the backend keeps it for ${remainingMs} ms`);
}

/** On a session backend the call lasts as long as the hold, so the hold is short. */
async function staysForMinimumHold(route: Route, trial: Trial): Promise<void> {
  const { peer, name, options } = trial;
  let next: Promise<number> = Promise.resolve(0);
  await keepsLock(
    route,
    { ...trial, options: { ...options, minHoldMs: SESSION_HOLD_MS } },
    async () => {
      const startedAtMs = performance.now();
      next = peer.using(name, () => performance.now() - startedAtMs, { waitMs: PATIENCE_MS });
      next.catch(() => {});
    },
  );
  const heldMs = await next;
  assert.ok(heldMs >= SESSION_HOLD_MS - PAUSE_MS_MAX, `held for ${Math.round(heldMs)} ms`);
}

/** Every check that does not break its lock is also a check for a false alarm. */
async function keepsLock(route: Route, trial: Trial, work: Work): Promise<void> {
  const seen = await observe(route, trial, work);
  assert.deepEqual(seen, { result: RESULT, lostEventCount: 0 }, JSON.stringify(seen));
}

async function losesLock(route: Route, trial: Trial, work: Work): Promise<void> {
  const expected = { code: "LEASE_LOST", result: RESULT, lostEventCount: 1 };
  const seen = await observe(route, trial, work);
  assert.deepEqual(seen, expected, JSON.stringify(seen));
}

/** Makes the call, and returns what its caller and a subscriber of `holdfast:lost` see. */
async function observe(route: Route, trial: Trial, work: Work): Promise<object> {
  let lostEventCount = 0;
  const onLost = (event: unknown): void => {
    if ((event as LostEvent).name === trial.name) lostEventCount += 1;
  };
  subscribe("holdfast:lost", onLost);
  try {
    const outcome = await route
      .run(trial, (lease) => work(lease).then(() => RESULT))
      .then(
        (result) => ({ result }),
        (error) => {
          if (error.code !== "LEASE_LOST") throw error;
          return { code: error.code, result: error.result };
        },
      );
    await nextTurn();
    return { ...outcome, lostEventCount };
  } finally {
    unsubscribe("holdfast:lost", onLost);
  }
}
