/*
 * The protocol takes every listed record for a live one. On Windows, a deleted file can stay listed for as long as any
 * program has it open, so a released lock could be renewed, and the loser of a race could take its rolled-back record
 * for a grant. A rename takes effect at once, so a record first gets a name that no version reads as a record.
 */
import { renameSync, unlinkSync } from "node:fs";
import path from "node:path";
import type { Fault } from "../../provider/fault.ts";
import { systemRandom } from "../../support/random.ts";
import { discard, winsRace } from "./file-calls.ts";

const REMOVED_NAME = /^[\w-]{22}\.removed$/;

/** Removes a record from all later listings. Returns false if it was already gone. */
export function removeRecord(file: string, failure?: Fault["kind"]): boolean {
  if (process.platform !== "win32") return winsRace(() => unlinkSync(file), failure);
  // The name is random because an earlier record with the same name may still be open.
  const removed = path.join(path.dirname(file), `${systemRandom.holderId()}.removed`);
  const renameAndDelete = (): void => {
    try {
      renameSync(file, removed);
    } catch (error) {
      // A release must succeed on a full disk, which may have no room for the new name.
      if ((error as NodeJS.ErrnoException).code !== "ENOSPC") throw error;
      unlinkSync(file);
    }
    discard(removed);
  };
  return winsRace(renameAndDelete, failure);
}

/** Removes a record that is harmless if it stays. */
export function discardRecord(file: string): void {
  try {
    removeRecord(file);
  } catch {
    // The record expires, and a later listing tries again.
  }
}

/** Whether a file is a renamed record. Such a file remains if a process is killed between the rename and the deletion. */
export function isRemovedRecord(name: string): boolean {
  return REMOVED_NAME.test(name);
}
