import { accessSync, constants, statSync } from "node:fs";
import { delimiter, join } from "node:path";

import { condaPrefix } from "./conda-install.ts";
import type { ProgramKind } from "./program-kind.ts";

/** Finds a program in its conda environment, on PATH, or in the folders that its packages use. */
export function findProgram(kind: ProgramKind): string | undefined {
  const installed = join(condaPrefix(kind), "bin", kind.binary);
  if (isExecutable(installed)) return installed;
  return executablesNamed(kind.binary, kind.folders?.()).find(
    (path) => kind.accepts?.(path) ?? true,
  );
}

/** Searches PATH and then `folders` for a program. Returns undefined if it is not found. */
export function findLocalBinary(name: string, folders: readonly string[] = []): string | undefined {
  return executablesNamed(name, folders)[0];
}

function executablesNamed(name: string, folders: readonly string[] = []): readonly string[] {
  return [...(process.env["PATH"] ?? "").split(delimiter), ...folders]
    .filter((folder) => folder !== "")
    .map((folder) => join(folder, name))
    .filter(isExecutable);
}

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return statSync(path).isFile();
  } catch {
    return false;
  }
}
