import { parseArgs } from "node:util";
import { UsageError } from "@holdfast/command-line";
import { BROKEN_CASES } from "./broken-cases.ts";
import { exploreCase, type ModelCase } from "./model-case.ts";
import { brokenTable, counterexampleText, type Explored, soundTable } from "./models-report.ts";
import { DEEP_CASES, SOUND_CASES } from "./sound-cases.ts";

const TABLES: readonly ModelCase[] = [...SOUND_CASES, ...BROKEN_CASES];
const CASES: readonly ModelCase[] = [...TABLES, ...DEEP_CASES];
const HELP = `Explores small models of the quorum exhaustively, and prints the results.

Usage: npm run sim -- models [--deep] [case ...]

  --deep   run the cases with wider bounds, which take a minute or two each
  case     run only these cases, and print the steps of each counterexample:
           ${CASES.map(({ id }) => id).join("\n           ")}
`;

/**
 * Runs `sim models`. Returns the exit code, which is 1 if a correct model has a violation or a broken model has none.
 * Throws a {@link UsageError} for an unknown case or flag.
 */
export function modelsCommand(args: readonly string[]): number {
  const { positionals: ids, values } = parseArgs({
    args: [...args],
    options: { deep: { type: "boolean" }, help: { type: "boolean", short: "h" } },
    strict: false,
    allowPositionals: true,
  });
  const { deep: isDeep, help, ...unknown } = values;
  if (help === true) {
    process.stdout.write(HELP);
    return 0;
  }
  const stray = ids.find((id) => CASES.every((modelCase) => modelCase.id !== id));
  const [unknownFlag] = Object.keys(unknown);
  if (stray !== undefined) throw new UsageError(`unknown model "${stray}"; see models --help`);
  if (unknownFlag !== undefined) throw new UsageError(`models has no flag --${unknownFlag}`);
  if (ids.length > 0) return show(CASES.filter(({ id }) => ids.includes(id)));
  return tabulate(isDeep === true ? DEEP_CASES : TABLES);
}

function show(modelCases: readonly ModelCase[]): number {
  const explored: Explored[] = [];
  for (const modelCase of modelCases) {
    const exploration = exploreCase(modelCase);
    const { stateCount, counterexample } = exploration;
    const result =
      counterexample === undefined ? "No violation." : counterexampleText(counterexample);
    const states = `${stateCount.toLocaleString("en-US")} states`;
    process.stdout.write(`${modelCase.id}: ${modelCase.title}\n${states}\n${result}\n\n`);
    explored.push({ modelCase, exploration });
  }
  return exitCodeOf(explored);
}

function tabulate(modelCases: readonly ModelCase[]): number {
  const all: Explored[] = modelCases.map((modelCase) => ({
    modelCase,
    exploration: exploreCase(modelCase),
  }));
  const sound = all.filter(({ modelCase }) => !modelCase.isBroken);
  const broken = all.filter(({ modelCase }) => modelCase.isBroken);
  process.stdout.write(`${soundTable(sound)}\n\n${brokenTable(broken)}\n`);
  return exitCodeOf(all);
}

function exitCodeOf(all: readonly Explored[]): number {
  const isAsExpected = all.every(({ modelCase, exploration }) => {
    return modelCase.isBroken === (exploration.counterexample !== undefined);
  });
  return isAsExpected ? 0 : 1;
}
