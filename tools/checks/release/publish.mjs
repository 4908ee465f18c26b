import { mkdirSync, renameSync, rmSync } from "node:fs";
import path from "node:path";
import { runProcess } from "../../../scripts/run-process.mjs";
import { progress } from "../../../scripts/set-up.mjs";
import {
  combinedFolder,
  publishedPackages,
  readJson,
  rootFolder,
} from "../../../scripts/workspace.mjs";

/** @type {ReturnType<typeof packAll> | undefined} */
let packing;

/** Packs `holdfast` and every `@holdfast/<id>` into `tarballs/`, once per process. */
export function packedPackages() {
  packing ??= packAll();
  return packing;
}

async function packAll() {
  progress("packing");
  const target = path.join(rootFolder, "tarballs");
  rmSync(target, { recursive: true, force: true });
  return await pack([...publishedPackages().map(({ folder }) => folder), rootFolder], target);
}

/**
 * Writes `holdfast.tgz` into a user's project.
 *
 * @param {string} project Created if necessary.
 */
export async function vendor(project) {
  for (const { tarball } of await pack([rootFolder], project)) progress(`wrote ${tarball}`);
}

/**
 * @param {string[]} sources The folders of workspace packages, or the root for `holdfast`.
 * @param {string} target The folder for the tarballs.
 */
async function pack(sources, target) {
  mkdirSync(target, { recursive: true });
  const folders = sources.map((it) =>
    it === rootFolder ? combinedFolder : path.join(it, ".package"),
  );
  await run(process.execPath, ["scripts/make-package.mjs", ...sources]);
  await run("npm", ["pack", ...folders, "--pack-destination", target]);
  return folders.map((folder) => {
    const { name, version } = readJson(path.join(folder, "package.json"));
    // Without the version, so that the commands in the manual stay valid.
    const base = path.join(target, name.replace("@holdfast/", "holdfast-"));
    renameSync(`${base}-${version}.tgz`, `${base}.tgz`);
    return { spec: `${name}@${version}`, tarball: `${base}.tgz` };
  });
}

/**
 * Publishes each package that the registry lacks, so an interrupted release can be repeated.
 *
 * @param {string} registry
 * @param {string[]} flags More flags for npm.
 */
export async function publish(registry, flags) {
  // A registry that the user configured for the scope would override `--registry`.
  const target = [`--registry=${registry}`, `--@holdfast:registry=${registry}`, ...flags];
  for (const { spec, tarball } of await packedPackages()) {
    const { code } = await runProcess("npm", ["view", spec, ...target], { capture: true });
    if (code !== 0) await run("npm", ["publish", tarball, "--access=public", ...target]);
    progress(`${spec}: ${code === 0 ? "already published" : "published"}`);
  }
}

/**
 * @param {string} program
 * @param {string[]} args
 */
async function run(program, args) {
  const { code } = await runProcess(program, args, { quiet: true });
  if (code !== 0) throw new Error(`${path.basename(program)} ${args[0]} failed; see above`);
}
