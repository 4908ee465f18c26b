import { type Clock, createLocks, systemClock } from "@holdfast/core";
import { redis } from "@holdfast/redis";
import { until } from "@holdfast/test-servers";
import { afterAll, beforeAll, expect, test } from "vitest";
import { redlock } from "../src/index.ts";
import { Servers } from "./servers.ts";

const CYCLES = 100;
/** Some timers are reset on a loaded machine. Without timer sharing, each cycle would set one to six. */
const TIMERS_MAX = CYCLES / 4;
/** Outlasts a slow run. */
const TIMEOUT_MS = 10_000;
const PATIENT = { commandTimeoutMs: TIMEOUT_MS };

let servers: Servers;

beforeAll(async () => {
  servers = await Servers.start(3);
});

afterAll(() => servers.close());

test.each([
  ["one server", 1, (clock: Clock) => redis({ url: servers.urls[0] ?? "", ...PATIENT, clock })],
  [
    "a quorum",
    3,
    (clock: Clock) =>
      redlock({
        urls: servers.urls,
        restartGuardMs: 0,
        ...PATIENT,
        memberTimeoutMs: TIMEOUT_MS,
        clock,
      }),
  ],
])("uncontended cycles over %s share their timers", async (_what, memberCount, provide) => {
  let timerCount = 0;
  const clock: Clock = {
    ...systemClock,
    // Timers that fire are not counted: a shared timer is set again afterwards, more often in a slow run.
    setTimer: (delayMs, callback, options) => {
      // A delay of zero sends the batch of a lagging member. The system clock needs no timer for that.
      if (delayMs === 0) return systemClock.setTimer(delayMs, callback, options);
      timerCount += 1;
      const fire = (): void => {
        timerCount -= 1;
        callback();
      };
      return systemClock.setTimer(delayMs, fire, options);
    },
  };
  await using locks = createLocks({ provider: provide(clock), ttlMs: 3 * TIMEOUT_MS, clock });
  // A member that is still connecting needs a timer for each call.
  await until("every member is connected", () =>
    locks.using("warm", async () => {
      const stored = await servers.stored("warm");
      return stored.filter((value) => value !== null).length === memberCount;
    }),
  );
  timerCount = 0;
  for (let cycle = 0; cycle < CYCLES; cycle += 1) {
    await locks.using(`cycle ${cycle}`, async () => {});
  }
  expect(timerCount).toBeLessThanOrEqual(TIMERS_MAX);
});
