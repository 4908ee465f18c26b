import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import { isModuleMissing, offeredAdapter } from "@holdfast/core/provider";
import type { ConfigPath } from "../config-path.ts";
import { type Exports, loadModule } from "../source/load-module.ts";
import { missingPackage, ownFolder } from "./missing-package.ts";
import { OWN_PACKAGES } from "./own-packages.ts";

/**
 * Loads an adapter. This package's own comes first, because another copy of Holdfast can register
 * an older one. Next is one that the program imported or bundled, then the package as resolved
 * from the configuration's folder, then as resolved from here (a globally installed CLI).
 * The driver is normally loaded on first use, so its presence is checked now.
 */
export async function importPackage(
  { name, drivers = [] }: { readonly name: string; readonly drivers?: readonly string[] },
  folder: string,
  configPath: ConfigPath,
): Promise<Exports> {
  const found = findPackage(name, folder);
  if (found === undefined) throw missingPackage(name, configPath);
  const exports = await found.load().catch((error: unknown) => {
    const [reason = ""] = String(error).split("\n");
    const [, other] = /Cannot find (?:package|module) '([\w@][\w@./-]*)'/.exec(reason) ?? [];
    if (other !== undefined) throw missingPackage(other, configPath);
    throw configPath.wrap(`cannot load the package ${name}: ${reason}`);
  });
  const isOnDisk = drivers.some((driver) => found.seenFrom.some((from) => entryOf(driver, from)));
  if (!isOnDisk) await checkBundledDriver(name, drivers, configPath);
  return exports;
}

/** Checks whether a driver that was not found on disk is bundled, by trying to load it. */
async function checkBundledDriver(
  name: string,
  drivers: readonly string[],
  configPath: ConfigPath,
) {
  const [driver] = drivers;
  if (driver === undefined) return;
  const adapter = offeredAdapter(name);
  if (adapter === undefined) throw missingPackage(driver, configPath);
  const { loadDriver } = adapter as { loadDriver?(driver?: string): Promise<unknown> };
  await loadDriver?.(drivers.length === 1 ? driver : undefined).catch((error: Error) => {
    throw isModuleMissing(error.cause)
      ? missingPackage(driver, configPath)
      : configPath.wrap(error.message);
  });
}

/** True if `importPackage` can find the package. */
export function hasPackage(name: string, folder: string): boolean {
  return findPackage(name, folder) !== undefined;
}

interface Found {
  /** The folders from which the adapter's driver is resolved. */
  readonly seenFrom: readonly string[];
  readonly load: () => Promise<Exports>;
}

function findPackage(name: string, folder: string): Found | undefined {
  const seenFrom = [folder, ownFolder() ?? folder];
  const offered = offeredAdapter(name);
  const load = OWN_PACKAGES[name] ?? (offered && (async () => offered));
  if (load !== undefined) return { seenFrom, load };
  for (const from of seenFrom) {
    const entry = entryOf(name, from);
    if (entry === undefined) continue;
    const request = { specifier: name, from: fileIn(from) };
    return { seenFrom: [path.dirname(entry)], load: () => loadModule(entry, request) };
  }
  return undefined;
}

/** `createRequire` resolves from a file, which need not exist. */
function fileIn(folder: string): string {
  return path.join(folder, "holdfast.config.js");
}

/** The file that `name` resolves to from `folder`, if any. */
export function entryOf(name: string, folder: string): string | undefined {
  // Not imported, because webpack replaces an imported `createRequire` with its own resolver.
  const { createRequire } = process.getBuiltinModule("node:module");
  const require = createRequire(fileIn(folder));
  try {
    return require.resolve(name);
  } catch (error) {
    // `require.resolve` cannot resolve a package that has only an `import` condition.
    if ((error as { readonly code?: unknown }).code !== "ERR_PACKAGE_PATH_NOT_EXPORTED")
      return undefined;
    return importOnlyEntry(name, require.resolve.paths(name) ?? []);
  }
}

/**
 * Returns the file for the `import` condition in a package's `exports`. Of nested conditions, only `default` is
 * supported.
 */
function importOnlyEntry(name: string, folders: readonly string[]): string | undefined {
  const home = folders.map((folder) => path.join(folder, name)).find((it) => existsSync(it));
  if (home === undefined) return undefined;
  const { exports } = JSON.parse(readFileSync(path.join(home, "package.json"), "utf8"));
  const entry = exports?.["."]?.import ?? exports?.import;
  const file = typeof entry === "string" ? entry : entry?.default;
  return typeof file === "string" ? path.join(home, file) : undefined;
}
