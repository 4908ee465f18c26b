import { type Clock, memory, systemClock } from "@holdfast/core";
import { expect, onTestFinished, test } from "vitest";
import { type ConformanceCase, cases, factsOf, runCase } from "../src/index.ts";
import { ProbeProvider } from "../src/probe-provider.ts";
import { stall } from "../src/waits.ts";

const TTL_MS = 2_000;

/** Runs the case `loss-by-deadline` on a provider with the given clock. */
async function runWith(clock: Clock): Promise<void> {
  const harness = { name: "memory", open: async () => new ProbeProvider(memory(), clock) };
  const facts = await factsOf(harness);
  const capabilities = { ...facts.capabilities, ttlMsMin: TTL_MS };
  const lossByDeadline = cases.find(({ id }) => id === "loss-by-deadline") as ConformanceCase;
  await runCase(lossByDeadline, { ...facts, capabilities }, harness);
}

test("G-02 a signal that aborts late fails the case", async () => {
  const setTimer: Clock["setTimer"] = (delayMs, callback, options) =>
    systemClock.setTimer(delayMs + 2 * TTL_MS, callback, options);
  await expect(runWith({ ...systemClock, setTimer })).rejects.toThrow(
    "after the lock could have expired",
  );
});

test("G-02 consecutive pauses around the deadline do not fail the case", async () => {
  const timers = [100, 90, 80].map((earlyMs) => setTimeout(() => stall(200), TTL_MS - earlyMs));
  onTestFinished(() => timers.forEach(clearTimeout));
  await expect(runWith(systemClock)).resolves.toBeUndefined();
});
