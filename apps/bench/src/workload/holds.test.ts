import { expect, test } from "vitest";
import { hostUs } from "../harness/machine/host-clock.ts";
import { arrivalsOf } from "./arrivals.ts";
import { serveArrivals } from "./serve-arrivals.ts";
import { effortOf } from "./workload-effort.ts";
import { WORKLOAD_DEFAULTS } from "./workload-settings.ts";

const varying = (holdP99Ms: number) => ({ ...WORKLOAD_DEFAULTS, holdP99Ms });

test.each([20, 25, 56, 100, 200])(
  "holds with a mean of 20 ms and a p99 of %i ms are drawn within 3%",
  (holdP99Ms) => {
    const holdsMs = Float64Array.from(
      arrivalsOf(varying(holdP99Ms), 2_000, 0),
      ({ holdMs }) => holdMs,
    ).sort();
    const meanMs = holdsMs.reduce((sum, ms) => sum + ms) / holdsMs.length;
    const p99Ms = Number(holdsMs[Math.floor(0.99 * holdsMs.length)]);
    expect(Math.abs(meanMs / 20 - 1)).toBeLessThan(0.03);
    expect(Math.abs(p99Ms / holdP99Ms - 1)).toBeLessThan(0.03);
  },
);

test("varying holds depend only on the seed, and do not change the arrivals", () => {
  const arrivals = arrivalsOf(varying(100), 4, 1);
  expect(arrivalsOf(varying(100), 4, 1)).toEqual(arrivals);
  expect(arrivals.map((one) => ({ ...one, holdMs: 20 }))).toEqual(
    arrivalsOf(WORKLOAD_DEFAULTS, 4, 1),
  );
});

test("long holds lengthen the slices, and no hold exceeds the limit of a wait", () => {
  const equal = { ...WORKLOAD_DEFAULTS, holdMs: 500, hot: 0, hotPercent: 0 };
  const settings = { ...equal, holdP99Ms: 5_000 };
  const given = { seconds: undefined, rounds: undefined };
  const { seconds, waitMsMax } = effortOf(settings, given);
  expect(seconds).toBeGreaterThan(5 * effortOf(equal, given).seconds);
  expect(arrivalsOf(settings, 2_000, 0).filter(({ holdMs }) => holdMs > waitMsMax)).toEqual([]);
});

test("a client holds each lock for the time of its request", async () => {
  const arrivals = [300, 0].map((holdMs, name) => ({ dueMs: 0, name, process: 0, holdMs }));
  const ended: string[] = [];
  await serveArrivals(
    (name, work) => work().then(() => ended.push(name)),
    { arrivals, namePrefix: "", waitMsMax: 60_000 },
    { startUs: hostUs(), signal: new AbortController().signal, onError() {} },
  );
  expect(ended).toEqual(["1", "0"]);
});
