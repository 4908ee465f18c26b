import { readdirSync } from "node:fs";
import path from "node:path";
import { rootFolder } from "../../../scripts/workspace.mjs";

const sourceFolder = path.join(rootFolder, "packages", "core", "src");

/** Types alone, of which nothing runs; and the two clocks, which stand still while mutants are tried. */
const LEFT_OUT = ["built-in/quorum/round-context.ts", "time/clock.ts", "time/manual-clock.ts"];

/**
 * What is mutated: the files of each part, from `packages/core/src`. A part is a folder.
 *
 * @type {ReadonlyMap<string, readonly string[]>}
 */
export const mutationParts = new Map(
  ["built-in/quorum", "engine/lease", "engine/waiting", "time"].map((folder) => [
    path.basename(folder),
    filesIn(folder),
  ]),
);

/**
 * @param {readonly string[]} words Parts, or files without their ending; none means everything.
 * @returns {{ files: string[], unknown: string[] }} Files from the package, `src/built-in/quorum/ballot.ts`.
 */
export function filesToMutate(words) {
  const all = [...mutationParts.values()].flat();
  /** @type {string[]} */
  const unknown = [];
  const chosen = words.flatMap((word) => {
    const part =
      mutationParts.get(word) ?? all.filter((file) => `/${file}`.endsWith(`/${word}.ts`));
    if (part.length === 0) unknown.push(word);
    return part;
  });
  const files = words.length === 0 ? all : [...new Set(chosen)];
  return { files: files.map((file) => `src/${file}`), unknown };
}

/** @param {string} folder */
function filesIn(folder) {
  return readdirSync(path.join(sourceFolder, folder))
    .filter((file) => file.endsWith(".ts") && !file.endsWith(".test.ts"))
    .map((file) => `${folder}/${file}`)
    .filter((file) => !LEFT_OUT.includes(file))
    .sort();
}
