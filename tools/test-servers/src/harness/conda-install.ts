import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { cachePath } from "./cache-folder.ts";
import type { ProgramKind } from "./program-kind.ts";

const INSTALL_TIMEOUT_MS = 600_000;

/** The conda environment of one program, in the user's cache folder. */
export function condaPrefix({ name }: ProgramKind): string {
  return cachePath(name);
}

/** The micromamba arguments that install a program from conda-forge. */
export function condaArguments(kind: ProgramKind): readonly string[] {
  const channel = ["--override-channels", "-c", "conda-forge"];
  return ["create", "-qy", "-p", condaPrefix(kind), ...channel, ...(kind.condaPackages ?? [])];
}

export async function condaInstall(kind: ProgramKind): Promise<void> {
  await promisify(execFile)("micromamba", condaArguments(kind), { timeout: INSTALL_TIMEOUT_MS });
}
