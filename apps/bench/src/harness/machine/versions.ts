import { spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { resolvePackage } from "@holdfast/backends";
import { backendOf } from "@holdfast/backends/bench/strategies";
import type { Strategy } from "@holdfast/backends/bench/strategy";
import type { ProgramKind } from "@holdfast/test-servers";

/** The versions of Node.js, the servers and the packages of a run, by name. */
export type Versions = Readonly<Record<string, string>>;

/** The name under which a result records a server's version. A server that runs on Java or Node.js is not named after it. */
export function versionKeyOf({ name, binary }: ProgramKind): string {
  return ["java", path.basename(process.execPath)].includes(binary) ? name : binary;
}

export function describeVersions(servers: Versions, strategies: readonly Strategy[]): Versions {
  const used = strategies.flatMap((one) => [
    ...(backendOf(one)?.bench?.packages ?? []),
    one.packageName,
  ]);
  const names = new Set(["@holdfast/core", ...used].filter((name) => name !== undefined));
  const installed = [...names].flatMap((name) => {
    const version = findPackage(name)?.manifest.version;
    return version === undefined ? [] : [[name, version] as const];
  });
  return { node: process.versions.node, ...servers, ...Object.fromEntries(installed) };
}

/** The commit of this checkout, with `-dirty` if files were changed. Undefined without git. */
export function currentCommit(): string | undefined {
  const { status, stdout } = spawnSync("git", ["describe", "--always", "--dirty", "--exclude=*"], {
    cwd: new URL(".", import.meta.url),
    encoding: "utf8",
  });
  return status === 0 ? stdout.trim() : undefined;
}

/** A dependency of `tools/backends`. */
interface InstalledPackage {
  readonly entryUrl: string;
  readonly folder: string;
  readonly manifest: {
    readonly name?: string;
    readonly version?: string;
    readonly dependencies?: Readonly<Record<string, string>>;
    readonly publishConfig?: { readonly directory?: string };
  };
}

/**
 * Finds a package's manifest by walking up from its entry file, because few packages export `package.json`. The
 * manifest's name differs from `name` if the package is installed under an alias.
 */
export function findPackage(name: string): InstalledPackage | undefined {
  let entryUrl: string;
  try {
    entryUrl = resolvePackage(name);
  } catch {
    return undefined;
  }
  for (let folder = path.dirname(fileURLToPath(entryUrl)); ; folder = path.dirname(folder)) {
    const file = path.join(folder, "package.json");
    const manifest = existsSync(file) ? JSON.parse(readFileSync(file, "utf8")) : {};
    if (manifest.name && manifest.version) return { entryUrl, folder, manifest };
    if (folder === path.dirname(folder)) return undefined;
  }
}
