import path from "node:path";
import { pathToFileURL } from "node:url";
import { rootFolder } from "../../../scripts/workspace.mjs";
import { runStep } from "../tool.mjs";
import { installNodes } from "./nodes.mjs";

const SEED_COUNT = 20;
const RUN_MS_MAX = 120_000;
const simulator = pathToFileURL(path.join(rootFolder, "tools/simulation/dist/simulate.js"));
/** One process runs every seed, because loading and compiling the simulator takes longer than a seed. */
const PRINT_HASHES = `import { simulate } from ${JSON.stringify(simulator)};
for (let seed = 1; seed <= ${SEED_COUNT}; seed += 1) {
  const { violations, traceHash } = await simulate(seed);
  if (violations.length > 0) throw new Error("seed " + seed + ": " + JSON.stringify(violations));
  console.log("trace hash " + traceHash);
}`;

/**
 * Checks that the same seeds produce identical traces on every supported Node version.
 *
 * @param {boolean} isQuick Only on the oldest Node and the newest.
 */
export async function simulationProblems(isQuick) {
  /** @type {Map<string, string[]>} */
  const nodesByHashes = new Map();
  for (const { version, program } of await installNodes(isQuick)) {
    const key = (await traceHashes(program)).join(" ");
    nodesByHashes.set(key, [...(nodesByHashes.get(key) ?? []), version]);
  }
  if (nodesByHashes.size === 1) return [];
  return [...nodesByHashes].map(
    ([hashes, versions]) =>
      `Node ${versions.join(", ")}: the traces of seeds 1 to ${SEED_COUNT} are ${hashes}`,
  );
}

/** @param {string} program */
async function traceHashes(program) {
  const args = ["--input-type=module", "--eval", PRINT_HASHES];
  const output = await runStep([program, ...args], { timeoutMs: RUN_MS_MAX });
  const hashes = output.match(/(?<=^trace hash )[\da-f]+$/gm) ?? [];
  if (hashes.length !== SEED_COUNT)
    throw new Error(`${program} printed ${hashes.length} of ${SEED_COUNT} trace hashes`);
  return hashes;
}
