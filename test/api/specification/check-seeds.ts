import * as fc from "../../../tools/toolchain/fast-check.ts";
import type { Subject } from "../subject.ts";
import { programs } from "./program.ts";
import { runProgram } from "./run.ts";

/** Programs mostly wait, so they run concurrently. Servers limit the number of connections. */
const CONCURRENCY = { process: 200, network: 6 };

export interface SeedResults {
  /** The message starts with the name of the violated rule, and contains a trace. */
  readonly failures: { readonly seed: number; readonly message: string }[];
  /** How many calls of the passing programs ended with each outcome. */
  readonly outcomes: Record<string, number>;
}

/** Checks one random program per seed. A single seed that fails is shrunk to a minimal program. */
export async function checkSeeds(subject: Subject, seeds: readonly number[]): Promise<SeedResults> {
  const { failures, outcomes }: SeedResults = { failures: [], outcomes: {} };
  await using operator = await subject.open("createLocks");
  const property = fc.property(programs, async (program) => {
    const calls = await runProgram(program, { subject, operator });
    for (const { outcome = "pending" } of calls) outcomes[outcome] = (outcomes[outcome] ?? 0) + 1;
  });
  const remaining = seeds.values();
  const worker = async () => {
    for (const seed of remaining) {
      const plugins = [fc.unbiased()];
      await fc
        .assert(property, { seed, numRuns: 1, plugins, endOnFailure: seeds.length > 1 })
        .catch((error) => failures.push({ seed, message: (error.cause ?? error).message }));
    }
  };
  await Promise.all(Array.from({ length: CONCURRENCY[operator.capabilities.scope] }, worker));
  return { failures, outcomes };
}

/** Seeds 1 to `count`. */
export function firstSeeds(count: number): number[] {
  return Array.from({ length: count }, (_, index) => index + 1);
}

/** Groups failures by rule, with the shortest trace of each group. */
export function describeFailures({ failures }: SeedResults): string {
  const sorted = failures.toSorted((a, b) => a.message.length - b.message.length);
  const kindOf = (message: string) =>
    message.split("\n")[0]?.replaceAll(/#\d+(?:, #\d+)*|\b[ab](?:,[ab])*\b/g, "");
  return [...new Set(sorted.map(({ message }) => kindOf(message)))]
    .map((kind) => {
      const group = sorted.filter(({ message }) => kindOf(message) === kind);
      return `${group.length} like HOLDFAST_API_SEED=${group[0]?.seed}: ${group[0]?.message}`;
    })
    .join("\n\n");
}
