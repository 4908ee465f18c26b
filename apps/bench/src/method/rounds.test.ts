import { expect, test, vi } from "vitest";
import type { Probe } from "../scenario.ts";
import { type Participant, runRounds } from "./rounds.ts";

function participant(strategyId: string, probe: Partial<Probe> = {}): Participant {
  return {
    strategyId,
    samples: [],
    failure: undefined,
    probe: {
      warmUp: async () => {},
      measure: async () => ({ x: 1 }),
      ...probe,
    },
  };
}

test("each round starts with a different strategy, and the warm-up is discarded", async () => {
  const order: string[] = [];
  const measured: string[] = [];
  const participants = ["a", "b", "c"].map((id) => participant(id));
  await runRounds(participants, {
    rounds: 3,
    seconds: 0.01,
    signal: new AbortController().signal,
    listener: {
      onSlice: (id) => order.push(id),
      onSample: (id, { x }) => measured.push(`${id}${x}`),
    },
  });
  expect(measured.join("")).toBe("a1b1c1" + "b1c1a1" + "c1a1b1");
  expect(order.join("")).toBe("abc" + "abc" + "bca" + "cab");
  expect(participants.map(({ samples }) => samples.length)).toEqual([3, 3, 3]);
});

test("a failing strategy is dropped and the others continue", async () => {
  const failing = participant("a", { measure: () => Promise.reject(new Error("broken")) });
  const successful = participant("b");
  await runRounds([failing, successful], {
    rounds: 2,
    seconds: 0.01,
    signal: new AbortController().signal,
    listener: { onSlice: () => {}, onSample: () => {} },
  });
  expect(failing.failure).toBe("broken");
  expect(successful.samples).toHaveLength(2);
});

test("an interrupted round is discarded for all strategies", async () => {
  const controller = new AbortController();
  const first = participant("a");
  const second = participant("b", {
    measure: async () => {
      if (first.samples.length === 3) controller.abort();
      return { x: 2 };
    },
  });
  await runRounds([first, second], {
    rounds: 9,
    seconds: 0.01,
    signal: controller.signal,
    listener: { onSlice: () => {}, onSample: () => {} },
  });
  expect([first.samples.length, second.samples.length]).toEqual([2, 2]);
});

const unobserved = {
  signal: new AbortController().signal,
  listener: { onSlice: () => {}, onSample: () => {} },
};

test("a table whose time is used up still has one whole round", async () => {
  const participants = ["a", "b"].map((id) => participant(id));
  await runRounds(participants, { rounds: 9, seconds: 0.01, untilMs: 0, ...unobserved });
  expect(participants.map(({ samples }) => samples.length)).toEqual([1, 1]);
});

test("concurrent strategies are all prepared, and then measured together with staggered starts", async () => {
  const steps: string[] = [];
  const startMs = performance.now();
  const beganMs: number[] = [];
  const participants = ["a", "b"].map((id) =>
    participant(id, {
      prepare: async () => steps.push(`prepare ${id}`),
      measure: async () => {
        steps.push(`begin ${id}`);
        beganMs.push(performance.now() - startMs);
        await vi.waitUntil(() => steps.includes("begin b"), 10_000);
        steps.push(`end ${id}`);
        return {};
      },
    }),
  );
  await runRounds(participants, { rounds: 1, seconds: 0, isConcurrent: true, ...unobserved });
  expect(steps.slice(0, 4)).toEqual(["prepare a", "prepare b", "begin a", "begin b"]);
  expect(steps.slice(4).sort()).toEqual(["end a", "end b"]);
  expect(beganMs[1]).toBeGreaterThan(40);
});
