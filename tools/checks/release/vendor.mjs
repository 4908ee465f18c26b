import { existsSync } from "node:fs";
import path from "node:path";
import { build, progress } from "../../../scripts/set-up.mjs";
import { publishedPackages, readJson, rootFolder, writeJson } from "../../../scripts/workspace.mjs";
import { assemble, pack } from "./pack.mjs";
import { installCommand, vendorPlan } from "./vendor-plan.mjs";

/**
 * Writes `holdfast.tgz` into a user's project. With names, it writes separate packages and prints the command that
 * installs them.
 *
 * @param {string[]} args The project's folder, which is created if necessary, and the names.
 */
export async function vendor([folder, ...names]) {
  if (!folder || folder.startsWith("-")) {
    const valid = publishedPackages().map(({ id }) => id);
    throw new Error(
      `usage: npm run vendor -- PROJECT_FOLDER [PACKAGE…]\npackages: ${valid.join(", ")}`,
    );
  }
  // npm runs scripts in the root, and stores the user's working directory in INIT_CWD.
  const cwd = path.resolve(process.env["INIT_CWD"] ?? "");
  const project = path.resolve(cwd, folder);
  if (names.length === 0) {
    await writeTarballs(await assemble([rootFolder]), project);
    return;
  }
  if (publishedPackages().some(({ id }) => id === folder)) {
    throw new Error(
      `the project's folder must come before the packages; for a folder named ${folder}, write ./${folder}`,
    );
  }
  const { packages, drivers } = vendorPlan(project, names);
  // Assembling config runs it to write its schema, and it imports the build of core.
  await build("@holdfast/core");
  const assembled = await assemble(packages.map((it) => it.folder));
  for (const each of assembled) relaxOwnPeers(each);
  const tarballs = await writeTarballs(assembled, project);
  progress("install them with these commands, and commit the files with your project:");
  process.stdout.write(`${installCommand({ project, tarballs, drivers }, cwd)}\n`);
}

/**
 * @param {string[]} folders
 * @param {string} project
 */
async function writeTarballs(folders, project) {
  const tarballs = (await pack(folders, project)).map(({ tarball }) => tarball);
  ensureManifest(project);
  for (const tarball of tarballs) progress(`wrote ${tarball}`);
  return tarballs;
}

/**
 * Gives a new folder a `package.json`. Without one, `npm install` would change the nearest project above it.
 *
 * @param {string} project
 */
export function ensureManifest(project) {
  const file = path.join(project, "package.json");
  if (!existsSync(file)) writeJson(file, {});
}

/**
 * Makes the `@holdfast/*` peers optional, because npm and pnpm install a missing required peer from the registry, where
 * the name may belong to someone else. Also opens their ranges: npm replaces tarballs one at a time, and would reject
 * the first package of an upgrade beside the old core.
 *
 * @param {string} folder An assembled package.
 */
function relaxOwnPeers(folder) {
  const file = path.join(folder, "package.json");
  const manifest = readJson(file);
  manifest.peerDependenciesMeta ??= {};
  for (const name of Object.keys(manifest.peerDependencies)) {
    if (!name.startsWith("@holdfast/")) continue;
    manifest.peerDependencies[name] = "*";
    manifest.peerDependenciesMeta[name] = { optional: true };
  }
  writeJson(file, manifest);
}
