import { expect, test, vi } from "vitest";
import { turnProbe } from "../../scenarios/building-blocks/turn-probe.ts";
import { quotients } from "../figures/summary.ts";
import type { Probe } from "../scenario.ts";
import { ServerMeter } from "../servers/server-meter.ts";
import { type Participant, runRounds } from "./rounds.ts";

function participant(strategyId: string, probe: Partial<Probe> = {}): Participant {
  return {
    strategyId,
    group: strategyId.charAt(0),
    samples: [],
    failure: undefined,
    probe: {
      warmUp: async () => {},
      measure: async () => ({ x: 1 }),
      ...probe,
    },
  };
}

test("each round has a random order that keeps groups together, and the warm-up is discarded", async () => {
  const participants = ["a1", "b1", "a2"].map((id) => participant(id));
  const orders = new Set<string>();
  const measured: string[] = [];
  await runRounds(participants, {
    rounds: 200,
    seconds: 0.01,
    signal: new AbortController().signal,
    listener: { onSlice() {}, onSample: (id) => measured.push(id) },
    onRound: () => orders.add(measured.splice(0).join(" ")),
  });
  expect(orders).toEqual(new Set(["a1 a2 b1", "a2 a1 b1", "b1 a1 a2", "b1 a2 a1"]));
  expect(participants.map(({ samples }) => samples.length)).toEqual([200, 200, 200]);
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
  const second: Participant = participant("b", {
    measure: async () => {
      if (second.samples.length === 2) controller.abort();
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
        await vi.waitUntil(() => beganMs.length === 2, 10_000);
        steps.push(`end ${id}`);
        return {};
      },
    }),
  );
  await runRounds(participants, { rounds: 1, seconds: 0, isConcurrent: true, ...unobserved });
  expect(steps.map((step) => step.split(" ")[0]).join()).toBe(
    "prepare,prepare,begin,begin,end,end",
  );
  expect(beganMs[1]).toBeGreaterThan(40);
});

/** A participant whose cycles take `cycleUs()` each. It stands in for a process, and reports its own time. */
function inTurns(strategyId: string, cycleUs: () => number): Participant {
  const probe = turnProbe({
    meter: new ServerMeter([]),
    async run(seconds) {
      const latencyUs = cycleUs();
      const count = Math.ceil((seconds * 1e6) / latencyUs);
      return { count, elapsedUs: count * latencyUs, latenciesUs: [latencyUs] };
    },
    sampleOf: ({ sum }) => ({
      cycleUs: sum((turn) => turn.elapsedUs) / sum((turn) => turn.count),
      elapsedUs: sum((turn) => turn.elapsedUs),
    }),
  });
  return participant(strategyId, probe);
}

test("in turns, equal strategies get equal results although the machine's speed changes", async () => {
  let turnCount = 0;
  // The speed halves or doubles every second.
  const cycleUs = () => (Math.floor(turnCount++ / 40) % 2 === 0 ? 100 : 200);
  const [a, b] = [inTurns("a", cycleUs), inTurns("b", cycleUs)];
  await runRounds([a, b], { rounds: 4, seconds: 1, ...unobserved });
  const ratios = quotients({ id: "cycleUs" }, a.samples, b.samples);
  expect(ratios).toEqual(Array.from({ length: 4 }, () => expect.closeTo(1, 1)));
  // A sample sums the turns of its own round only.
  for (const { elapsedUs = 0 } of a.samples) expect(elapsedUs / 1e6).toBeCloseTo(1, 1);
});

test("in turns, progress is reported during a round, with one slice per strategy", async () => {
  let turnCount = 0;
  const participants = ["a", "b", "c"].map((id) => inTurns(id, () => ++turnCount && 31_250));
  const reportedAt: number[] = [];
  const listener = { onSlice: () => reportedAt.push(turnCount), onSample: () => {} };
  await runRounds(participants, { ...unobserved, rounds: 1, seconds: 0.25, listener });
  // Three warm-ups without work and three lead-ins precede the 24 turns.
  expect(reportedAt).toEqual([0, 0, 0, 3, 11, 19]);
});

test("a strategy that fails in a turn is dropped and the others continue", async () => {
  let turnCount = 0;
  const failing = inTurns("a", () => {
    if (turnCount++ === 3) throw new Error("broken");
    return 100;
  });
  const successful = inTurns("b", () => 100);
  await runRounds([failing, successful], { rounds: 2, seconds: 0.25, ...unobserved });
  expect([failing.failure, failing.samples.length, turnCount]).toEqual(["broken", 0, 4]);
  expect(successful.samples).toHaveLength(2);
});
