import path from "node:path";
import { runProcess } from "../../../scripts/run-process.mjs";
import { rootFolder } from "../../../scripts/workspace.mjs";
import { installNodes } from "./nodes.mjs";

const SEEDS = Array.from({ length: 20 }, (_, index) => index + 1);
const RUN_MS_MAX = 120_000;
const main = path.join(rootFolder, "tools", "simulation", "dist", "main.js");

/**
 * Checks that the same seeds produce identical traces on every supported Node version.
 *
 * @param {boolean} isQuick Only on the oldest Node and the newest.
 */
export async function simulationProblems(isQuick) {
  /** @type {Map<string, string[]>} */
  const nodesByHashes = new Map();
  for (const { version, program } of await installNodes(isQuick)) {
    const hashes = [];
    for (const seed of SEEDS) hashes.push(await traceHash(program, seed));
    const key = hashes.join(" ");
    nodesByHashes.set(key, [...(nodesByHashes.get(key) ?? []), version]);
  }
  if (nodesByHashes.size === 1) return [];
  return [...nodesByHashes].map(
    ([hashes, versions]) =>
      `Node ${versions.join(", ")}: the traces of seeds 1 to 20 are ${hashes}`,
  );
}

/**
 * @param {string} program
 * @param {number} seed
 */
async function traceHash(program, seed) {
  const args = [main, "--seed", String(seed), "--trace"];
  const { code, output } = await runProcess(program, args, {
    capture: true,
    timeoutMs: RUN_MS_MAX,
  });
  const hash = /^trace hash (\w+)$/m.exec(output)?.[1];
  if (code !== 0 || hash === undefined) throw new Error(`${program}, seed ${seed}: no trace hash`);
  return hash;
}
