import { readFileSync } from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";
import type { ConfigPath } from "../config-path.ts";

const OWN_NAMES: readonly unknown[] = ["holdfast", "@holdfast/config"];

/** The error for a package that cannot be found. In a bundle, installing it may not be enough. */
export function missingPackage(name: string, configPath: ConfigPath): Error {
  if (!isBundled()) {
    return configPath.missing(`the package ${name} is not installed: ${installAdvice(name)}`);
  }
  const remedy = name.startsWith("@holdfast/")
    ? `add import "${name}" next to connectLocks, and rebuild`
    : "then rebuild, or deploy it in node_modules beside the bundle";
  return configPath.missing(
    `the package ${name} is not in this bundle: ${installAdvice(name)}, ${remedy}`,
  );
}

/** Holdfast may have come from a tarball, and the registry's package would then be another version, or someone else's. */
function installAdvice(name: string): string {
  if (!/^@?holdfast(?:\/|$)/.test(name)) return `npm install ${name}`;
  const installed = name.startsWith("@holdfast/core") ? "holdfast" : "@holdfast/core";
  return `install it from the same source and in the same version as ${installed}`;
}

/** The folder of the running code, if it is known. */
export function ownFolder(): string | undefined {
  try {
    return path.dirname(fileURLToPath(import.meta.url));
  } catch {
    return undefined; // esbuild leaves `import.meta` empty in CommonJS output.
  }
}

/** Unless it was bundled, this code is one or two folders below its package's manifest. */
export function isBundled(): boolean {
  const folder = ownFolder();
  if (folder === undefined) return true;
  return !["..", "../.."].some((up) => OWN_NAMES.includes(packageNameIn(path.join(folder, up))));
}

function packageNameIn(folder: string): unknown {
  try {
    return JSON.parse(readFileSync(path.join(folder, "package.json"), "utf8")).name;
  } catch {
    return undefined;
  }
}
