import { MemoryRecorder } from "@holdfast/history";
import { expect, test } from "vitest";
import type { Holding } from "../subject.ts";
import { TrackedHolding } from "./tracked-holding.ts";

const FACTS = { process: "w1", client: "w1.0", hold: "w1/1", name: "orders" };

/** A lock that is lost already, of a library that `tells` or does not. */
function lost(onLost: Pick<Holding, "onLost">): TrackedHolding {
  const holding = { name: "orders", isValid: () => false, release: async () => "ok" as const };
  return new TrackedHolding({ ...holding, ...onLost }, FACTS, new MemoryRecorder(() => 0));
}

test("a loss found by polling is flagged if the library has a loss signal", () => {
  const tracked = lost({ onLost: () => {} });
  expect(tracked.mayWrite()).toBe(false);
  expect(tracked.isUntold).toBe(true);
});

test("a lock that would expire during a suspend is recorded as ended when the suspend begins", () => {
  const recorder = new MemoryRecorder(() => 0);
  const held = { name: "orders", validForMs: () => 500, release: async () => "ok" as const };
  const tracked = new TrackedHolding(held, FACTS, recorder);
  expect(tracked.endsAsleep(499)).toBe(false);
  expect(tracked.isOver).toBe(false);
  expect(tracked.endsAsleep(500)).toBe(true);
  expect(tracked.isOver).toBe(true);
  expect(recorder.events.at(-1)).toMatchObject({ operation: "lost", hold: "w1/1" });
});

test("a loss is not flagged if it was signalled, or if the library has no signal", () => {
  for (const tracked of [lost({ onLost: (tell) => tell("gone") }), lost({})]) {
    expect(tracked.mayWrite()).toBe(false);
    expect(tracked.isUntold).toBe(false);
  }
});
