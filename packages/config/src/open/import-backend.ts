import { existsSync, statSync } from "node:fs";
import path from "node:path";
import type { ConfigPath } from "../config-path.ts";
import type { HoldfastBackend } from "../holdfast-backend.ts";
import { assertTrusted } from "../source/find-config-file.ts";
import { type Exports, loadModule } from "../source/load-module.ts";
import { hasPackage, importPackage } from "./import-package.ts";
import { isBundled } from "./missing-package.ts";

/**
 * Loads the `holdfastBackend` export of an entry in `schemes`.
 *
 * @param source A package name or an absolute path.
 */
export async function importBackend(
  source: string,
  folder: string,
  configPath: ConfigPath,
): Promise<HoldfastBackend> {
  const exports = path.isAbsolute(source)
    ? await importFile(source, configPath)
    : await importByName(source, folder, configPath);
  // Node.js detects only some of the named exports of a CommonJS module.
  const holder = "holdfastBackend" in exports ? exports : (exports["default"] as Exports | null);
  const backend = holder?.["holdfastBackend"] as Partial<HoldfastBackend> | undefined;
  const { options, create } = backend ?? {};
  if (typeof create !== "function" || typeof options !== "object" || options === null) {
    throw configPath.error(`needs ${source} to export holdfastBackend with options and create`);
  }
  return backend as HoldfastBackend;
}

async function importByName(name: string, folder: string, configPath: ConfigPath) {
  if (!hasPackage(name, folder)) {
    if (isFile(path.join(folder, name))) {
      throw configPath.missing(
        `the package ${name} is not installed; to use the file of that name, write "./${name}" in schemes`,
      );
    }
    if (isBundled()) {
      throw configPath.missing(
        `the package ${name} is not in this bundle: import it and call offerAdapter("${name}", { holdfastBackend }) ` +
          "before connectLocks, or deploy it in node_modules beside the bundle",
      );
    }
  }
  return await importPackage({ name }, folder, configPath);
}

async function importFile(file: string, configPath: ConfigPath): Promise<Exports> {
  if (!isFile(file)) {
    const remedy = isBundled()
      ? "deploy it, or bundle it with offerAdapter(name, { holdfastBackend }) and put that name in schemes"
      : "check the path and its extension, and build the file if it is compiled";
    throw configPath.missing(`schemes names ${file}, which is not a file; ${remedy}`);
  }
  assertTrusted(file);
  return await loadModule(file).catch((error: unknown) => {
    const [reason = ""] = String(error).split("\n");
    const remedy = /Unknown file extension "\.[cm]?ts"/.test(reason)
      ? "; type stripping is turned off, so name the compiled file"
      : "";
    throw configPath.wrap(`cannot load ${file}: ${reason}${remedy}`);
  });
}

function isFile(file: string): boolean {
  return existsSync(file) && statSync(file).isFile();
}
