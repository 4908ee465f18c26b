import { setTimeout as sleepMs } from "node:timers/promises";
import type { Probe, Sample, Scenario, Variant } from "../scenario.ts";
import { shuffled } from "./shuffled.ts";
import type { TimedEffort } from "./time-budget.ts";
import { runTurns } from "./turns.ts";

/** After a shorter warm-up, JIT compilation would still affect the first rounds. */
const WARM_UP_SECONDS_MIN = 0.1;
/** Concurrent strategies start this far apart. Otherwise all would kill a process or send a request at the same moment. */
const STAGGER_MS = 50;

/** One strategy in an interleaved measurement. It gains one sample per round. */
export interface Participant {
  readonly strategyId: string;
  /** Participants that are compared with each other have the same group. */
  readonly group: string;
  readonly probe: Probe;
  readonly samples: Sample[];
  /** Set for a control, which measures a strategy a second time to estimate noise. */
  readonly isControl?: boolean;
  /** The error that ended its measurement, if any. */
  failure: string | undefined;
}

/** Receives the progress of a run. */
export interface RunListener {
  /** Called when a variant starts, with its label as the title. `slices` includes the warm-up. */
  onVariant(scenario: Scenario, variant: Variant, slices: number): void;
  onSlice(strategyId: string): void;
  /** Called after each slice, except for warm-up and control slices. */
  onSample(strategyId: string, sample: Sample): void;
}

interface RoundsOptions extends TimedEffort {
  readonly signal: AbortSignal;
  readonly listener: Omit<RunListener, "onVariant">;
  /** Called after each complete round. */
  readonly onRound?: () => void;
}

/**
 * Measures all participants once per round. If the signal aborts, the unfinished round is discarded for all participants,
 * because its ratios would be incomplete.
 */
export async function runRounds(
  participants: readonly Participant[],
  options: RoundsOptions,
): Promise<void> {
  const { seconds, rounds, untilMs = Number.POSITIVE_INFINITY, signal, listener } = options;
  await forEachActive(participants, signal, async ({ strategyId, probe }) => {
    listener.onSlice(strategyId);
    await probe.warmUp?.(Math.max(seconds, WARM_UP_SECONDS_MIN));
  });
  for (let round = 0; round < rounds; round += 1) {
    const beganMs = performance.now();
    await runRound(shuffledInGroups(participants), options);
    if (signal.aborted) {
      for (const { samples } of participants) samples.length = Math.min(samples.length, round);
      return;
    }
    options.onRound?.();
    const roundMs = performance.now() - beganMs;
    if (performance.now() + roundMs > untilMs) return;
  }
}

async function runRound(
  participants: readonly Participant[],
  options: RoundsOptions,
): Promise<void> {
  const { seconds, isConcurrent, signal, listener } = options;
  const prepare = async ({ probe }: Participant) => await probe.prepare?.(seconds);
  const sample = async ({ strategyId, probe, samples, isControl }: Participant): Promise<void> => {
    const values = finiteValuesIn(await probe.measure(seconds));
    samples.push(values);
    if (!isControl) listener.onSample(strategyId, values);
  };
  const measure = (participant: Participant): Promise<void> => {
    listener.onSlice(participant.strategyId);
    return sample(participant);
  };
  if (participants.some(({ probe }) => probe.takeTurn !== undefined)) {
    await forEachActive(participants, signal, prepare);
    await takeTurns(participants, options);
    await forEachActive(participants, signal, sample);
    return;
  }
  if (isConcurrent) {
    await forEachActive(participants, signal, prepare);
    const slices = participants.map(async (participant, index) => {
      await sleepMs(index * STAGGER_MS);
      await ifActive(participant, signal, measure);
    });
    await Promise.all(slices);
    return;
  }
  await forEachActive(participants, signal, async (participant) => {
    await prepare(participant);
    await measure(participant);
  });
}

/** Runs a round's turns. The listener receives one slice per participant, spread over the time of the round. */
async function takeTurns(
  participants: readonly Participant[],
  { seconds, signal, listener }: RoundsOptions,
): Promise<void> {
  const active = participants.filter(({ failure }) => failure === undefined);
  let [workedSeconds, sliceCount] = [0, 0];
  await runTurns(active, seconds, (participant, turnSeconds) =>
    ifActive(participant, signal, async ({ strategyId, probe }) => {
      if (sliceCount < active.length && sliceCount * seconds <= workedSeconds) {
        listener.onSlice(strategyId);
        sliceCount += 1;
      }
      const took = await probe.takeTurn?.(turnSeconds);
      workedSeconds += took ?? 0;
      return took;
    }),
  );
}

/** Runs `step` for each participant sequentially. */
async function forEachActive(
  participants: readonly Participant[],
  signal: AbortSignal,
  step: (participant: Participant) => Promise<unknown>,
): Promise<void> {
  for (const participant of participants) await ifActive(participant, signal, step);
}

/** Returns the result of `step`, or undefined after an abort or a failure. A participant that fails is skipped from then on. */
async function ifActive<Value>(
  participant: Participant,
  signal: AbortSignal,
  step: (participant: Participant) => Promise<Value>,
): Promise<Value | undefined> {
  if (signal.aborted || participant.failure !== undefined) return undefined;
  try {
    return await step(participant);
  } catch (error) {
    if (!signal.aborted) participant.failure = messageOf(error);
    return undefined;
  }
}

/** No participant always follows the same other one. A group stays together, because a machine's speed changes within seconds. */
function shuffledInGroups(participants: readonly Participant[]): readonly Participant[] {
  const groups = Map.groupBy(participants, ({ group }) => group);
  return shuffled([...groups.values()]).flatMap(shuffled);
}

function finiteValuesIn(found: Awaited<ReturnType<Probe["measure"]>>): Sample {
  const finite = Object.entries(found).flatMap(([id, value = Number.NaN]) =>
    Number.isFinite(value) ? [[id, value] as const] : [],
  );
  return Object.fromEntries(finite);
}

export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
