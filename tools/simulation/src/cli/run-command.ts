import { randomInt } from "node:crypto";
import { writeFile } from "node:fs/promises";
import { Interruption } from "@holdfast/command-line";
import { createProgress, type Progress } from "@holdfast/command-line/progress";
import { type AnyChoice, simulate } from "../simulate.ts";
import type { Selection } from "./command-line.ts";
import type { Chunk, FailedSeed } from "./seed-message.ts";
import { runPool } from "./seed-pool.ts";
import { Tally } from "./tally.ts";

/** Small enough for Ctrl-C to take effect quickly, and large enough to make the messaging overhead negligible. */
const SEEDS_PER_CHUNK = 20;
/** Keeps random seeds short enough to type. */
const SEED_DRAWN_MAX = 1_000_000_000;
const MS_PER_MINUTE = 60_000;
/** The most failing seeds that are printed. */
const FAILED_SHOWN_MAX = 20;

/** Runs the selected seeds, prints the failures and totals, and returns the exit code. */
export async function runCommand(selection: Selection): Promise<number> {
  const firstSeed = selection.firstSeed ?? randomInt(SEED_DRAWN_MAX);
  const tally = new Tally();
  using interruption = new Interruption();
  if (selection.isTraced) await runTraced(selection, tally);
  else await runAll(selection, { tally, firstSeed, signal: interruption.signal });
  if (selection.jsonFile !== undefined) await writeJson(selection.jsonFile, tally);
  process.stdout.write(`${tally.summary()}\n`);
  return interruption.exitCode ?? (tally.failed.length > 0 ? 1 : 0);
}

async function runTraced({ firstSeed, choice }: Selection, tally: Tally): Promise<void> {
  const seed = firstSeed ?? 0;
  const print = (line: string): void => void process.stdout.write(`${line}\n`);
  const { scenario, violations, eventCount, traceHash } = await simulate(seed, choice, print);
  print(`trace hash ${traceHash}`);
  const failed = violations.length === 0 ? [] : [{ seed, topology: scenario.topology, violations }];
  tally.add({ chunk: { firstSeed: seed, seedCount: 1, choice }, eventCount, failed });
  for (const one of failed) print(report(one, choice));
}

interface RunState {
  readonly tally: Tally;
  readonly firstSeed: number;
  readonly signal: AbortSignal;
}

async function runAll(selection: Selection, { tally, firstSeed, signal }: RunState): Promise<void> {
  const { seedCount = Number.POSITIVE_INFINITY, minutes, choice, jobs } = selection;
  const startedMs = performance.now();
  const durationMs = minutes === undefined ? Number.POSITIVE_INFINITY : minutes * MS_PER_MINUTE;
  const isTimed = !Number.isFinite(seedCount);
  const total = isTimed
    ? { total: Math.round(durationMs / 1_000), unit: "s" }
    : { total: seedCount, unit: "seeds" };
  const progress = await createProgress(process.stderr, total);
  progress.say(`from seed ${firstSeed}`);
  let given = 0;
  const next = (): Chunk | undefined => {
    const isOver = signal.aborted || performance.now() - startedMs >= durationMs;
    const count = Math.min(SEEDS_PER_CHUNK, seedCount - given);
    if (isOver || count <= 0) return undefined;
    given += count;
    return { firstSeed: firstSeed + given - count, seedCount: count, choice };
  };
  await runPool({
    jobs,
    next,
    onResult: (result) => {
      for (const failed of result.failed) show(progress, tally, report(failed, choice));
      tally.add(result);
      const doneS = (performance.now() - startedMs) / 1_000;
      progress.update(
        isTimed ? doneS : tally.seedCount,
        `${Math.round(tally.seedCount / doneS)} seeds/s, ${tally.violationCount} violations`,
      );
    },
  });
  progress.stop();
}

function show(progress: Progress, tally: Tally, text: string): void {
  if (tally.failed.length < FAILED_SHOWN_MAX) progress.say(text);
}

/** Formats the violations of one seed, with the command that reproduces them. */
function report({ seed, topology, violations }: FailedSeed, choice: AnyChoice): string {
  const found = violations.map(
    ({ rule, message, atMs }) => `  ${rule} at ${atMs.toFixed(3)} ms: ${message}`,
  );
  const flags = Object.entries(choice)
    .map(([flag, value]) => (value === undefined ? "" : ` --${flag} ${value}`))
    .join("");
  const command = `npm run sim -- --seed ${seed}${flags} --trace`;
  return [`seed ${seed} (${topology}) failed:`, ...found, `  reproduce with: ${command}`].join(
    "\n",
  );
}

async function writeJson(file: string, tally: Tally): Promise<void> {
  const { seedCount, eventCount, violationCount, failed } = tally;
  const result = { seedCount, eventCount, violationCount, failed };
  await writeFile(file, `${JSON.stringify(result, undefined, 2)}\n`);
}
