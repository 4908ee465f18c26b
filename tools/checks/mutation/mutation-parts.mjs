import { readdirSync } from "node:fs";
import path from "node:path";
import { rootFolder } from "../../../scripts/workspace.mjs";

const sourceFolder = path.join(rootFolder, "packages", "core", "src");

/** Excluded: a file that contains only types, and the two clocks, which mutation runs replace or never advance. */
const EXCLUDED = ["built-in/quorum/round-context.ts", "time/clock.ts", "time/manual-clock.ts"];

/**
 * The files to mutate, grouped by folder ("part") and relative to `packages/core/src`.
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
 * @param {readonly string[]} names Part names, or file names without the extension. Empty selects all files.
 * @returns {{ files: string[], unknown: string[] }} Relative to the package, such as `src/built-in/quorum/ballot.ts`.
 */
export function filesToMutate(names) {
  const all = [...mutationParts.values()].flat();
  /** @type {string[]} */
  const unknown = [];
  const chosen = names.flatMap((name) => {
    const part =
      mutationParts.get(name) ?? all.filter((file) => `/${file}`.endsWith(`/${name}.ts`));
    if (part.length === 0) unknown.push(name);
    return part;
  });
  const files = names.length === 0 ? all : [...new Set(chosen)];
  return { files: files.map((file) => `src/${file}`), unknown };
}

/** @param {string} folder */
function filesIn(folder) {
  return readdirSync(path.join(sourceFolder, folder))
    .filter((file) => file.endsWith(".ts") && !file.endsWith(".test.ts"))
    .map((file) => `${folder}/${file}`)
    .filter((file) => !EXCLUDED.includes(file))
    .sort();
}
