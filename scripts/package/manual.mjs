import { readdirSync, readFileSync, statSync } from "node:fs";
import path from "node:path";
import { readJson, relativePath, rootFolder, writeText } from "../workspace.mjs";

/** A relative Markdown link: label, path and anchor. Calls such as `a[b](c)` do not match. */
export const LINK = /(?<![\w)\]])\[([^\]]+)\]\((?!\w+:|#)([^)#\s]+)(#[^)]*)?\)/g;

/**
 * Copies a package's README and the license, and optionally the manual. A link to a file that is not copied becomes
 * plain text with that file's location.
 *
 * @param {string} readme Relative to the root.
 * @param {string} folder The package being assembled.
 * @param {{ hasManual: boolean }} options
 */
export function writePages(readme, folder, { hasManual }) {
  /** @param {string} page */
  const copyOf = (page) => path.join(folder, page === readme ? "README.md" : page);
  const manual = manualFiles().filter((page) => page !== "README.md");
  const pages = new Set([readme, "LICENSE", ...(hasManual ? manual : [])]);
  for (const page of pages) {
    const text = readFileSync(path.join(rootFolder, page), "utf8");
    const relinked = text.replaceAll(LINK, (...[, label, link, anchor = ""]) => {
      const target = path.posix.join(path.posix.dirname(page), link);
      if (pages.has(target))
        return `[${label}](${relativePath(path.dirname(copyOf(page)), copyOf(target))}${anchor})`;
      const home = manual.includes(target) ? "`@holdfast/core`" : "the repository";
      return `${label} (\`${target}\` in ${home})`;
    });
    writeText(copyOf(page), relinked);
  }
}

/**
 * The pages and examples in `holdfast`, relative to the root. They are read from `files` in the root's manifest, so that
 * the tarball has the same manual as an installation from git.
 */
export function manualFiles() {
  /** @type {string[]} */
  const patterns = readJson(path.join(rootFolder, "package.json")).files;
  /** @param {string} pattern */
  const filesOf = (pattern) => filesMatching("", pattern.split("/").filter(Boolean));
  const excluded = patterns
    .filter((it) => it.startsWith("!"))
    .flatMap((it) => filesOf(it.slice(1)));
  const included = patterns.filter((it) => it !== "dist" && !it.startsWith("!")).flatMap(filesOf);
  return ["README.md", "LICENSE", ...included.filter((file) => !excluded.includes(file))];
}

/**
 * @param {string} start A file or folder, relative to the root.
 * @param {string[]} names The rest of the pattern, in which `*` matches any name. A folder matches all of its files.
 * @returns {string[]}
 */
function filesMatching(start, names) {
  const absolute = path.join(rootFolder, start);
  if (!statSync(absolute).isDirectory()) return names.length === 0 ? [start] : [];
  const [wanted = "*", ...rest] = names;
  return readdirSync(absolute)
    .filter((name) => wanted === "*" || name === wanted)
    .flatMap((name) => filesMatching(path.posix.join(start, name), rest));
}
