/**
 * Assembles npm packages from the sources. Without arguments it builds `holdfast` in `dist`. This is
 * the `prepare` script of an installation from git, so it may depend on nothing but the root's `devDependencies`.
 * With folders as arguments it assembles what is packed: `@holdfast/<id>` in `packages/<id>/.package`, and
 * `holdfast` in `combinedFolder` for the root.
 */
import { copyFileSync, rmSync } from "node:fs";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { writeBundles } from "./package/bundle.mjs";
import { writeDeclarations } from "./package/declarations.mjs";
import {
  bundledLibraries,
  combinedLayout,
  entryFields,
  hasSchema,
  scopedLayout,
} from "./package/layout.mjs";
import { writePages } from "./package/manual.mjs";
import {
  combinedFolder,
  publishedPackages,
  readJson,
  rootFolder,
  writeJson,
} from "./workspace.mjs";

const folders = process.argv.slice(2);
if (folders.length === 0) await writeDist(combinedLayout(), path.join(rootFolder, "dist"));
for (const folder of folders.map((each) => path.resolve(each))) {
  await (folder === rootFolder ? writeCombined() : writeScoped(folder));
}

/**
 * @param {import("./package/layout.mjs").Layout} layout
 * @param {string} dist
 */
async function writeDist(layout, dist) {
  rmSync(dist, { recursive: true, force: true });
  await writeBundles(layout, dist);
  writeDeclarations(layout, dist);
  for (const library of bundledLibraries(layout)) {
    const license = path.join(rootFolder, "node_modules", library, "LICENSE.md");
    copyFileSync(license, path.join(dist, `${library}.LICENSE.txt`));
  }
  if (!hasSchema(layout)) return;
  const { configJsonSchema } = await import(pathToFileURL(path.join(dist, "index.js")).href);
  writeJson(path.join(dist, "holdfast.schema.json"), configJsonSchema());
}

/** The manifest has no scripts, because npm warns about `prepare` even though a tarball does not need it. */
async function writeCombined() {
  const { scripts, devDependencies, packageManager, files, ...manifest } = readJson(
    path.join(rootFolder, "package.json"),
  );
  rmSync(combinedFolder, { recursive: true, force: true });
  writeJson(path.join(combinedFolder, "package.json"), manifest);
  await writeDist(combinedLayout(), path.join(combinedFolder, "dist"));
  writePages("README.md", combinedFolder, { hasManual: true });
}

/** @param {string} folder */
async function writeScoped(folder) {
  const member = publishedPackages().find((each) => each.folder === folder);
  if (member === undefined) throw new Error(`${folder} is not a published package`);
  const target = path.join(folder, ".package");
  const layout = scopedLayout(member);
  const { scripts, devDependencies, holdfast, publishConfig, ...manifest } = member.manifest;
  // The workspace leaves peer ranges open. A published package needs its own version of its peers, or a later one.
  const peers = Object.entries(manifest.peerDependencies ?? {}).map(([name, range]) => [
    name,
    range.startsWith("workspace:") ? `^${manifest.version}` : range,
  ]);
  rmSync(target, { recursive: true, force: true });
  writeJson(path.join(target, "package.json"), {
    ...manifest,
    ...entryFields(layout),
    bin: publishConfig?.bin,
    peerDependencies: Object.fromEntries(peers),
    repository: readJson(path.join(rootFolder, "package.json")).repository,
  });
  await writeDist(layout, path.join(target, "dist"));
  writePages(`${member.path}/README.md`, target, { hasManual: member.id === "core" });
}
