import { existsSync, mkdirSync, renameSync, writeFileSync } from "node:fs";
import path from "node:path";
import type { Clock } from "../../time/clock.ts";
import { discard, filesIn, winsRace } from "./file-calls.ts";
import { createFolder, prepareRoot } from "./folders.ts";

/** One reading of a shard's version, which is the largest number among the file names in its `turn` folder. */
export interface Version {
  /** The version after a successful commit. It serves as the fencing token. */
  readonly next: bigint;
  /** Advances the version. Succeeds only if no other process has advanced it since this reading. */
  commit(): boolean;
}

/** How far the version may fall behind the wall clock on Windows, in microseconds. */
const LAG_US_MAX = 1_000_000n;

/** Keeps this process's tokens rising even if all files are deleted in the same millisecond as a grant. */
let highestVersion = 0n;

/** Reads a shard's version. Returns undefined if the counter had to be initialized and must be read again. */
export function readVersion(shard: string, clock: Clock): Version | undefined {
  const folder = `${shard}${path.sep}turn`;
  const versions = versionsIn(folder);
  // During a rename, a listing can contain both names or neither.
  const current = versions.reduce(larger, 0n);
  // Following the wall clock keeps tokens rising after the folder is deleted or restored.
  const nowUs = BigInt(Math.trunc(clock.wallMs() * 1_000));
  highestVersion = [current, highestVersion, nowUs - 1n].reduce(larger) + 1n;
  const next = highestVersion;
  if (versions.length === 0) {
    initialize(folder, next);
    return undefined;
  }
  if (process.platform !== "win32") {
    const rename = () => renameSync(fileOf(folder, current), fileOf(folder, next));
    return { next, commit: () => winsRace(rename) };
  }
  if (nowUs - current > LAG_US_MAX) {
    // Skipping ahead is always safe: it only makes concurrent commits fail.
    createVersion(folder, next);
    return undefined;
  }
  return { next: current + 1n, commit: () => createVersion(folder, current + 1n) };
}

/**
 * The commit on Windows. A rename there opens the file and then renames the handle, so two processes can both succeed.
 * Creating a file with CREATE_NEW (`wx`) is exclusive, and all processes that read one version compete for one name.
 *
 * A paused process can recreate a version that was already removed. Versions are removed only after a higher one
 * exists, so listing the folder again detects that case.
 */
function createVersion(folder: string, version: bigint): boolean {
  try {
    if (!winsRace(() => writeFileSync(fileOf(folder, version), "", { flag: "wx" }))) return false;
  } catch (error) {
    // Creating a file that is being deleted fails with EPERM instead of EEXIST.
    if (versionsIn(folder).some((other) => other > version)) return false;
    throw error;
  }
  const versions = versionsIn(folder);
  const highest = versions.reduce(larger, 0n);
  for (const other of versions) if (other < highest) discard(fileOf(folder, other));
  return highest === version;
}

function initialize(folder: string, version: bigint): void {
  const shard = path.dirname(folder);
  prepareRoot(path.dirname(shard));
  if (process.platform === "win32") {
    winsRace(() => mkdirSync(folder, { recursive: true }));
    createVersion(folder, version);
    return;
  }
  if (!existsSync(shard)) createFolder(shard);
  createFolder(folder, String(version));
}

function versionsIn(folder: string): readonly bigint[] {
  return filesIn(folder)
    .filter((file) => /^\d+$/.test(file))
    .map(BigInt);
}

function fileOf(folder: string, version: bigint): string {
  return `${folder}${path.sep}${version}`;
}

function larger(one: bigint, other: bigint): bigint {
  return one > other ? one : other;
}
