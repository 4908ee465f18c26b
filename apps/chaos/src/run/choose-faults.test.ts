import type { ChaosDeployment } from "@holdfast/backends/chaos/fault";
import { expect, test } from "vitest";
import { faults } from "../faults.ts";
import { chooseFaults } from "./choose-faults.ts";

/** Only the members that chooseFaults() reads. */
const redis = { backend: "redis", profile: {} } as unknown as ChaosDeployment;

const holdfast = { isOnTargetClock: true };

function named(...ids: readonly string[]): typeof faults {
  return faults.filter(({ id }) => ids.includes(id));
}

test("a fault for other backends is reported as skipped only if it was requested", () => {
  const known = named("worker-killed");
  const requested = named("worker-killed", "compacted");
  expect(chooseFaults(redis, holdfast, { known, requested: undefined })).toEqual({
    faults: named("worker-killed"),
    leftOut: [],
  });
  expect(chooseFaults(redis, holdfast, { known, requested })).toEqual({
    faults: named("worker-killed"),
    leftOut: [{ id: "compacted", why: "it does not apply to this backend" }],
  });
});

test("a fault outside the guarantees is injected only on request", () => {
  const known = named("data-lost");
  const { faults: drawn, leftOut } = chooseFaults(redis, holdfast, { known, requested: undefined });
  expect(drawn).toEqual([]);
  expect(leftOut.map(({ id }) => id)).toEqual(["data-lost"]);
  expect(chooseFaults(redis, holdfast, { known, requested: known })).toEqual({
    faults: known,
    leftOut: [],
  });
});

test("clock faults are skipped for a library that does not use the injected clock", () => {
  const known = named("worker-suspended");
  expect(chooseFaults(redis, holdfast, { known, requested: undefined }).faults).toEqual(known);
  expect(chooseFaults(redis, {}, { known, requested: undefined })).toEqual({
    faults: [],
    leftOut: [{ id: "worker-suspended", why: "this library does not use the injected clock" }],
  });
});
