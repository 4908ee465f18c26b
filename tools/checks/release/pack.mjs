import { mkdirSync, renameSync } from "node:fs";
import path from "node:path";
import { combinedFolder, readJson, rootFolder } from "../../../scripts/workspace.mjs";
import { runStep } from "../tool.mjs";

/**
 * Builds packages from the sources.
 *
 * @param {string[]} sources The folders of workspace packages, or the root for `holdfast`.
 * @returns {Promise<string[]>} The folders to pack.
 */
export async function assemble(sources) {
  await runStep([process.execPath, "scripts/make-package.mjs", ...sources]);
  return sources.map((it) => (it === rootFolder ? combinedFolder : path.join(it, ".package")));
}

/**
 * @param {string[]} folders From `assemble`.
 * @param {string} target The folder for the tarballs, which is created if necessary.
 * @param {string[]} [flags] More flags for npm.
 */
export async function pack(folders, target, flags = []) {
  mkdirSync(target, { recursive: true });
  await runStep(["npm", "pack", ...folders, "--pack-destination", target, ...flags]);
  return folders.map((folder) => {
    const { name, version } = readJson(path.join(folder, "package.json"));
    // Without the version, so that the commands in the manual stay valid.
    const base = path.join(target, name.replace("@holdfast/", "holdfast-"));
    renameSync(`${base}-${version}.tgz`, `${base}.tgz`);
    return { spec: `${name}@${version}`, tarball: `${base}.tgz` };
  });
}
