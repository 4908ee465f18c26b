import { existsSync, readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { LINK, manualFiles } from "../../../scripts/package/manual.mjs";

/** The files of a package that are not part of its manual. */
const CODE = /^(?:dist\/|package\.json$)/;

/**
 * Reports the files that are neither code nor part of the manual, such as sources and the benchmark's raw data.
 *
 * @param {string} title Names the package in a problem.
 * @param {readonly string[]} files Relative to the package, with forward slashes.
 */
export function contentProblems(title, files) {
  // Guards against an empty listing.
  if (!files.includes("README.md")) return [`${title} has no README.md`];
  const manual = manualFiles();
  return files
    .filter((file) => !CODE.test(file) && !manual.includes(file))
    .map((file) => `${title} contains ${file}, which is neither code nor part of the manual`);
}

/**
 * Reports the links in Holdfast's installed pages that lead to no file.
 *
 * @param {string} project
 */
export function deadLinks(project) {
  const modules = path.join(project, "node_modules");
  return readdirSync(modules, { recursive: true, encoding: "utf8" })
    .filter((file) => /^@?holdfast\b.*\.md$/.test(file))
    .flatMap((page) =>
      [...readFileSync(path.join(modules, page), "utf8").matchAll(LINK)]
        .filter(([, , link = ""]) => !existsSync(path.join(modules, page, "..", link)))
        .map(([, , link]) => `${page} links to ${link}, which is not in the package`),
    );
}
