import { rmSync } from "node:fs";
import path from "node:path";
import { runProcess } from "../../../scripts/run-process.mjs";
import { progress } from "../../../scripts/set-up.mjs";
import { publishedPackages, rootFolder } from "../../../scripts/workspace.mjs";
import { runStep } from "../tool.mjs";
import { assemble, pack } from "./pack.mjs";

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
  const sources = [...publishedPackages().map(({ folder }) => folder), rootFolder];
  // A dry run of a release needs the tarballs too, and `npm run --dry-run` passes that setting to `npm pack`.
  return await pack(await assemble(sources), target, ["--no-dry-run"]);
}

/**
 * Publishes each package that the registry lacks, so an interrupted release can be repeated.
 *
 * @param {string} registry
 * @param {string[]} flags More flags for npm.
 * @param {Awaited<ReturnType<typeof packAll>>} [packages] Default: all packages.
 */
export async function publish(registry, flags, packages) {
  // A registry that the user configured for the scope would override `--registry`.
  const target = [`--registry=${registry}`, `--@holdfast:registry=${registry}`, ...flags];
  // npm also reads this setting from abbreviated flags, the environment and `.npmrc`.
  const isDryRun = /^true\b/m.test(await runStep(["npm", "config", "get", "dry-run", ...target]));
  const outcome = isDryRun ? "dry run, nothing was uploaded" : "published";
  for (const { spec, tarball } of packages ?? (await packedPackages())) {
    const { code } = await runProcess("npm", ["view", spec, ...target], { capture: true });
    if (code !== 0) await runStep(["npm", "publish", tarball, "--access=public", ...target]);
    progress(`${spec}: ${code === 0 ? "skipped, because the registry has this version" : outcome}`);
  }
}
