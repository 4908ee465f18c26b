import { mkdirSync, rmSync } from "node:fs";
import path from "node:path";
import { parseArgs } from "node:util";
import { runProcess } from "../../../scripts/run-process.mjs";
import { progress } from "../../../scripts/set-up.mjs";
import { USAGE_EXIT_CODE } from "../../../scripts/step-failure.mjs";
import { cacheFolder, rootFolder } from "../../../scripts/workspace.mjs";
import { toolFile } from "../tool.mjs";
import { filesToMutate, mutationParts } from "./mutation-parts.mjs";
import { explanationProblems, readMutants, scoreTable } from "./mutation-report.mjs";
import { isSampled } from "./sample.mjs";

const HELP = `npm run mutate [-- NAME...] [--quick] [--force] [--sample PERCENT] [--seed SEED]

Makes one small change (a mutant) at a time to core's sources, and runs the unit tests that cover it. A mutant that only
the conformance suite, the simulation or a server would detect counts as survived. Survivors are printed, unless
tools/checks/mutation/equivalents.json explains why they have no observable effect. The exit code is 1 if a run
without --sample finds an outdated explanation.

  NAME              a part (${[...mutationParts.keys()].join(", ")}) or a file such as quorum/ballot (default: all parts)
  --quick           skip the slowest tests; a later full run retests the survivors
  --force           also retest mutants whose code and tests are unchanged since the last run
  --sample PERCENT  test a random sample of the mutants (default: 100)
  --seed SEED       selects the sample (default: 1)

The full report is node_modules/.cache/holdfast/mutation/mutants.html.
`;

const checksFolder = path.join(rootFolder, "tools", "checks");
const packageFolder = path.join(rootFolder, "packages", "core");
const resultFolder = path.join(cacheFolder, "mutation");

process.exitCode = await main();

async function main() {
  /** @type {ReturnType<typeof readOptions>} */
  let options;
  try {
    options = readOptions();
  } catch (error) {
    progress(`${/** @type {Error} */ (error).message}; see npm run mutate -- --help`);
    return USAGE_EXIT_CODE;
  }
  if (!options.help) return await mutate(options);
  process.stdout.write(HELP);
  return 0;
}

function readOptions() {
  const { values, positionals } = parseArgs({
    args: process.argv.slice(2).filter((word) => word !== "--"),
    allowPositionals: true,
    options: {
      quick: { type: "boolean" },
      force: { type: "boolean" },
      help: { type: "boolean", short: "h" },
      sample: { type: "string", default: "100" },
      seed: { type: "string", default: "1" },
    },
  });
  const { files, unknown } = filesToMutate(positionals);
  if (unknown.length > 0) throw new RangeError(`no part or file is named ${unknown.join(", ")}`);
  const percent = Number(values.sample);
  if (!(percent > 0 && percent <= 100)) {
    throw new RangeError("--sample must be a number above 0 and at most 100");
  }
  return { ...values, files, sample: { percent, seed: values.seed } };
}

/** @param {ReturnType<typeof readOptions>} options */
async function mutate({ files, quick, force, sample }) {
  const isWhole = sample.percent === 100;
  // Later runs must not reuse the results of a sample, which include the skipped mutants.
  const resultFile = path.join(resultFolder, isWhole ? "mutants.json" : "sample.json");
  if (!isWhole) rmSync(resultFile, { force: true });
  const env = {
    HOLDFAST_MUTATION: quick ? "quick" : "all",
    HOLDFAST_MUTATION_SAMPLE: JSON.stringify(sample),
  };
  mkdirSync(resultFolder, { recursive: true });
  const { code } = await runProcess(
    toolFile("stryker"),
    [
      "run",
      path.join(checksFolder, "mutation", "stryker.config.json"),
      "--mutate",
      files.join(","),
      "--incrementalFile",
      resultFile,
      ...(force ? ["--force"] : []),
    ],
    { cwd: packageFolder, env },
  );
  if (code !== 0) return code;
  const mutants = readMutants(resultFile).filter(
    ({ id, file }) => files.includes(`src/${file}`) && isSampled(id, sample),
  );
  process.stdout.write(`${scoreTable(mutants)}\n`);
  for (const { file, line, original, replacement, reason } of mutants.filter(
    ({ isAlive }) => isAlive,
  )) {
    if (reason !== undefined) continue;
    process.stdout.write(`survived: ${file}:${line}  ${original}  ->  ${replacement}\n`);
  }
  const problems = isWhole ? explanationProblems(mutants) : [];
  for (const problem of problems) progress(problem);
  return problems.length > 0 ? 1 : 0;
}
