import { MemoryRecorder } from "@holdfast/history";
import { expect, test } from "vitest";
import type { Holding } from "../subject.ts";
import { TrackedHolding } from "./tracked-holding.ts";

const IDS = { process: "w1", client: "w1.0", hold: "w1/1", name: "orders" };

/** Returns a lock that is already lost, with or without a loss signal. */
function lost(onLost: Pick<Holding, "onLost">): TrackedHolding {
  const holding = { name: "orders", isValid: () => false, release: async () => "ok" as const };
  return new TrackedHolding({ ...holding, ...onLost }, IDS, new MemoryRecorder(() => 0));
}

test("a loss found by polling is flagged if the library has a loss signal", () => {
  const tracked = lost({ onLost: () => {} });
  expect(tracked.mayWrite()).toBe(false);
  expect(tracked.isLossUnsignalled).toBe(true);
});

test("a lock that will expire during a suspend is recorded as lost when the suspend begins", () => {
  const recorder = new MemoryRecorder(() => 0);
  const held = { name: "orders", validForMs: () => 500, release: async () => "ok" as const };
  const tracked = new TrackedHolding(held, IDS, recorder);
  expect(tracked.expiresDuringSuspend(499)).toBe(false);
  expect(tracked.isOver).toBe(false);
  expect(tracked.expiresDuringSuspend(500)).toBe(true);
  expect(tracked.isOver).toBe(true);
  expect(recorder.events.at(-1)).toMatchObject({ operation: "lost", hold: "w1/1" });
});

test("a loss is not flagged if it was signalled, or if the library has no signal", () => {
  for (const tracked of [lost({ onLost: (listener) => listener("gone") }), lost({})]) {
    expect(tracked.mayWrite()).toBe(false);
    expect(tracked.isLossUnsignalled).toBe(false);
  }
});
