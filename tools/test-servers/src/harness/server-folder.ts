import { mkdtempSync, readdirSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { isRunning } from "./is-running.ts";

/** No test runs this long, so an older folder whose process has exited is abandoned. */
const ABANDONED_AGE_MS = 24 * 60 * 60 * 1_000;

const sweptRoots = new Set<string>();

/** The folder that holds the data of local servers. */
export function serverDataRoot(): string {
  return process.env["HOLDFAST_SERVER_DATA"] || tmpdir();
}

/**
 * Creates an empty folder for one server. Its name contains this process's pid.
 *
 * The first call for a `root` also removes old folders of processes that were killed before they could clean up.
 */
export function createServerFolder(kindName: string, root: string = serverDataRoot()): string {
  if (!sweptRoots.has(root)) removeAbandonedFolders(root);
  sweptRoots.add(root);
  return mkdtempSync(join(root, `holdfast-${kindName}-${process.pid}-`));
}

function removeAbandonedFolders(root: string): void {
  for (const name of readdirSync(root)) {
    const pid = /^holdfast-[a-z]+-(\d+)-/.exec(name)?.[1];
    if (pid !== undefined && !isRunning(Number(pid))) removeIfOld(join(root, name));
  }
}

/** Ignores errors: another process may be removing the folder, or another user may own it. */
function removeIfOld(path: string): void {
  try {
    if (Date.now() - statSync(path).mtimeMs < ABANDONED_AGE_MS) return;
    rmSync(path, { recursive: true, force: true });
  } catch {
    return;
  }
}
