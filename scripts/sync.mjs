/**
 * `npm run sync` regenerates the manifest fields and project references that follow from the set
 * of packages. `npm run check -- sync` fails when they are out of date.
 */
import { existsSync } from "node:fs";
import path from "node:path";
import { isDeepStrictEqual } from "node:util";
import { combinedLayout, entryFields } from "./package/layout.mjs";
import { runPnpm } from "./set-up.mjs";
import {
  adapters,
  externalPeers,
  integrations,
  publishedPackages,
  readJson,
  relativePath,
  rootFolder,
  workspacePackages,
  writeJson,
} from "./workspace.mjs";

/** Rewrites outdated files and updates the lockfile. Returns the exit code. */
export async function sync() {
  const outdated = outdatedFiles();
  for (const { file, json } of outdated) writeJson(file, json);
  const { code } = await runPnpm(["install", "--no-frozen-lockfile", "--prefer-offline"]);
  if (code !== 0 || outdated.length === 0) return code;
  const files = outdated.map(({ file }) => file);
  return (await runPnpm(["exec", "biome", "format", "--write", ...files])).code;
}

/** The files that differ from their generated contents. */
export function outdatedFiles() {
  return [rootManifest(), ...workspacePackages().flatMap(packageFiles)].filter(
    ({ file, json }) => !isDeepStrictEqual(readJson(file), json),
  );
}

function rootManifest() {
  const file = path.join(rootFolder, "package.json");
  const manifest = readJson(file);
  // A narrow range fails installs that never use that peer to lock, so only an existing lower bound is kept.
  const ranges = [...adapters(), ...integrations()].flatMap(externalPeers).map((name) => {
    const range = manifest.peerDependencies?.[name] ?? "";
    return [name, /^>=[\d.]+$/.test(range) ? range : "*"];
  });
  const peerDependencies = sorted(Object.fromEntries(ranges));
  const optional = Object.keys(peerDependencies).map((name) => [name, { optional: true }]);
  const json = {
    ...manifest,
    ...entryFields(combinedLayout()),
    version: publishedPackages().find(({ id }) => id === "core")?.manifest.version,
    peerDependencies,
    peerDependenciesMeta: Object.fromEntries(optional),
  };
  return { file, json };
}

/** @param {import("./workspace.mjs").WorkspacePackage} member */
function packageFiles({ folder, manifest: current }) {
  const manifest = withAdapters(current);
  const files = [{ file: path.join(folder, "package.json"), json: manifest }];
  const file = path.join(folder, "tsconfig.json");
  if (!existsSync(file)) return files;
  const imported = { ...manifest.dependencies, ...manifest.peerDependencies };
  const references = workspacePackages()
    .filter((other) => other.manifest.name in imported)
    .map((other) => ({ path: relativePath(folder, other.folder) }));
  return [...files, { file, json: { ...readJson(file), references } }];
}

/**
 * Adds every adapter and driver to the dependency field that `holdfast.allAdaptersIn` names.
 *
 * @param {import("./workspace.mjs").Manifest} manifest
 */
function withAdapters(manifest) {
  const field = manifest.holdfast?.allAdaptersIn;
  if (field === undefined) return manifest;
  const packages = Object.fromEntries(adapters().map((it) => [it.manifest.name, "workspace:*"]));
  const all = { ...manifest[field], ...packages, ...testedDrivers() };
  return { ...manifest, [field]: sorted(all) };
}

function testedDrivers() {
  const ranges = adapters().flatMap(({ drivers, manifest }) =>
    Object.entries(manifest.devDependencies ?? {}).filter(([name]) => drivers.includes(name)),
  );
  return Object.fromEntries(ranges);
}

/** @param {Record<string, string>} record */
function sorted(record) {
  return Object.fromEntries(Object.entries(record).sort(([a], [b]) => (a < b ? -1 : 1)));
}
