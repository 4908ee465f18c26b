/** Tracks whether `node_modules` is as pnpm left it. `npm install` and an interrupted installation both change it. */
import { createHash } from "node:crypto";
import { existsSync, readFileSync, rmSync } from "node:fs";
import path from "node:path";
import { cacheFolder, rootFolder, writeJson, writeText } from "./workspace.mjs";

const modulesFolder = path.join(rootFolder, "node_modules");
const stampFile = path.join(cacheFolder, "installed");
/** The files in which pnpm records what it has linked. */
const PNPM_RECORDS = [".modules.yaml", ".pnpm/lock.yaml", ".pnpm-workspace-state-v1.json"];
/** npm replaces rolldown, and removes the tools of `publicHoistPattern`, which the root's manifest does not list. */
const ROOT_TOOLS = [
  ...["@biomejs/biome", "@types/node", "rolldown", "turbo", "typescript", "vitest"],
  ...["biome", "tsc", "turbo", "vitest"].map((program) => `.bin/${program}`),
];

/** Whether an installation of the present lockfile has finished, and is still intact. */
export function isInstalled() {
  if (!existsSync(stampFile)) return false;
  return readFileSync(stampFile, "utf8") === lockfileDigest() && hasRootTools();
}

export function beginInstallation() {
  rmSync(stampFile, { force: true });
  // Without a lockfile of its own, a later `npm install` takes pnpm's links for local projects, and resolves the
  // devDependencies of every linked package. That takes minutes, and includes packages from git.
  const npmLockfile = path.join(rootFolder, "package-lock.json");
  if (!existsSync(npmLockfile)) writeJson(npmLockfile, { lockfileVersion: 3, packages: {} });
}

export function finishInstallation() {
  writeText(stampFile, lockfileDigest());
}

/** While its records exist, pnpm does not restore every link that npm has removed. */
export function discardStaleRecords() {
  if (hasRootTools()) return;
  for (const file of PNPM_RECORDS) rmSync(path.join(modulesFolder, file), { force: true });
}

function hasRootTools() {
  return ROOT_TOOLS.every((tool) => existsSync(path.join(modulesFolder, tool)));
}

function lockfileDigest() {
  const hash = createHash("sha256");
  for (const file of ["pnpm-lock.yaml", "pnpm-workspace.yaml"]) {
    hash.update(readFileSync(path.join(rootFolder, file)));
  }
  return hash.digest("hex");
}
