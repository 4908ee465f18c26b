import { hash } from "node:crypto";

/** @typedef {{ percent: number, seed: string }} Sample */

/**
 * Selects each mutant independently. The same seed selects the same mutants of the same sources.
 *
 * @param {string} id Stryker's id of the mutant.
 * @param {Sample} sample
 */
export function isSampled(id, { percent, seed }) {
  return hash("sha256", `${seed} ${id}`, "buffer").readUInt32BE() / 2 ** 32 < percent / 100;
}
