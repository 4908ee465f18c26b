import path from "node:path";
import { progress } from "../../../scripts/set-up.mjs";
import { USAGE_EXIT_CODE } from "../../../scripts/step-failure.mjs";
import { mapConcurrently } from "../map-concurrently.mjs";
import { readPatches } from "./red-patch.mjs";
import { applies, baselineProblems, tryPatch } from "./red-run.mjs";
import { onePerInvariant, selectPatches } from "./red-selection.mjs";

/** @typedef {import("./red-patch.mjs").RedPatch} RedPatch */

/**
 * Checks that the tests of each invariant detect a violation. Each patch in test/red/ breaks one invariant, and the
 * test file that it names must then fail. `npm run red -- G-03` selects an invariant, and any part of a file name
 * selects those patches. `--quick` runs one patch per invariant and checks that the others apply.
 */
const patches = readPatches();
const args = process.argv.slice(2).filter((arg) => arg !== "--");
const isQuick = args.includes("--quick");
const { chosen, unknown } = selectPatches(
  patches,
  args.filter((arg) => arg !== "--quick"),
);
if (unknown.length > 0) {
  const named = unknown.map((arg) => JSON.stringify(arg)).join(", ");
  progress(`no invariant or patch in test/red matches ${named}`);
  process.exitCode = USAGE_EXIT_CODE;
} else {
  process.exitCode = await main(chosen);
}

/** @param {RedPatch[]} wanted */
async function main(wanted) {
  const applicable = await mapConcurrently(wanted, applies);
  const stale = wanted.filter((_, index) => !applicable[index]);
  const tried = (isQuick ? onePerInvariant(wanted) : withoutServers(wanted)).filter(
    (patch) => !stale.includes(patch),
  );
  const problems = [
    ...stale.map(({ file }) => `${file}: no longer applies`),
    ...(tried.length === 0 ? ["no patch was tried"] : await tryPatches(tried)),
  ];
  for (const problem of problems) progress(`NOT RED: ${problem}`);
  if (problems.length > 0) return 1;
  progress(`${wanted.length} patches apply, ${tried.length} were tested, and all were detected`);
  return 0;
}

/** @param {RedPatch[]} wanted */
function withoutServers(wanted) {
  if (process.env["HOLDFAST_SERVERS"] !== "none" && !process.env["HOLDFAST_NO_SERVER_FOUND"])
    return wanted;
  for (const { file } of wanted.filter(({ needsServer }) => needsServer)) {
    progress(`skipped because it needs a server: ${path.basename(file)}`);
  }
  return wanted.filter(({ needsServer }) => !needsServer);
}

/**
 * @param {readonly RedPatch[]} tried
 * @returns {Promise<string[]>} The problems found.
 */
async function tryPatches(tried) {
  progress("running the tests without patches");
  const files = [...new Set(tried.map(({ noticedBy }) => noticedBy))];
  const problems = await mapConcurrently(files, (file) =>
    baselineProblems(tried.filter(({ noticedBy }) => noticedBy === file)),
  );
  if (problems.flat().length > 0) return problems.flat();
  const results = await mapConcurrently(tried, async (patch) => {
    const { first, problem } = await tryPatch(patch);
    progress(`${patch.invariant}-${patch.slug}: ${problem ?? `detected by "${first}"`}`);
    return problem === undefined ? [] : [`${patch.file}: ${problem}`];
  });
  return results.flat();
}
