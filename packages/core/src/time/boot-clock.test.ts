import { beforeEach, expect, test } from "vitest";
import { modelPlatform } from "../../test/file/modelled-platform.ts";
import { BootClock } from "./boot-clock.ts";
import { manualClock } from "./manual-clock.ts";

beforeEach(() => modelPlatform("darwin"));

function setUp(report: (seconds: number) => number, startMs = 100_020) {
  const machine = manualClock();
  machine.stall(startMs);
  const clock = new BootClock({
    uptime: () => report(machine.bootMs() / 1_000),
    hrtimeMs: () => machine.monotonicMs(),
    wallMs: () => machine.wallMs(),
  });
  const originMs = clock.read().smoothMs;
  return { machine, clock, elapsedMs: () => clock.read().smoothMs - originMs };
}

function refuse(): number {
  throw new Error("uv_uptime returned EPERM");
}

const REPORTS = [
  { uptime: "rounded down", report: Math.floor },
  { uptime: "rounded up", report: Math.ceil },
  { uptime: "3 s ahead of hrtime", report: (seconds: number) => Math.floor(seconds + 3) },
  { uptime: "refused", report: refuse },
];

test.each(REPORTS)("boot time advances smoothly when the uptime is $uptime", ({ report }) => {
  for (const startMs of [100_000, 100_020, 100_990]) {
    const { machine, elapsedMs } = setUp(report, startMs);
    for (let step = 1; step <= 100; step += 1) {
      machine.stall(37);
      expect(elapsedMs()).toBe(step * 37);
    }
  }
});

test.each(REPORTS)(
  "G-01 short and long suspends count when the uptime is $uptime",
  ({ report }) => {
    const { machine, elapsedMs } = setUp(report);
    machine.suspend(300);
    expect(elapsedMs()).toBe(300);
    machine.suspend(3_600_000);
    expect(elapsedMs()).toBe(3_600_300);
  },
);

test("G-01 an uptime in whole seconds is unaffected by changes to the wall clock", () => {
  const { machine, elapsedMs } = setUp(Math.floor);
  machine.setWall(machine.wallMs() + 3_600_000);
  expect(elapsedMs()).toBe(0);
  machine.suspend(60_000);
  machine.setWall(machine.wallMs() - 60_000);
  expect(elapsedMs()).toBe(60_000);
});

test.each([-1.5, -0.5, 0, 0.5, 3])(
  "G-01 the reported range contains the true uptime if it is offset from hrtime by %s s",
  (shift) => {
    const { machine, clock } = setUp((seconds) => Math.floor(seconds + shift));
    for (let step = 0; step < 100; step += 1) {
      machine.stall(37);
      const { earliestMs, latestMs } = clock.read();
      expect(earliestMs).toBeLessThanOrEqual(machine.bootMs() + shift * 1_000);
      expect(latestMs).toBeGreaterThanOrEqual(machine.bootMs() + shift * 1_000);
      expect(latestMs - earliestMs).toBeLessThanOrEqual(2_000);
    }
  },
);

test("a high-resolution uptime is not treated as rounded when it falls on a whole second", () => {
  const { machine, clock } = setUp((seconds) => seconds, 99_500);
  machine.suspend(500);
  expect(clock.read()).toMatchObject({ earliestMs: 100_000, latestMs: 100_000 });
});
