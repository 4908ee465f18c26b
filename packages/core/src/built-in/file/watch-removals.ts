import { existsSync, type FSWatcher, realpathSync, watch } from "node:fs";
import path from "node:path";
import type { RecordStore } from "./record-store.ts";

/** Calls `onRemoval` when a record of the lock is removed. Failures are ignored because waiters also poll. */
export function watchRemovals(
  { folder, prefix }: RecordStore,
  onRemoval: () => void,
): FSWatcher | undefined {
  let lastRemoved: string | null = null;
  const onEvent = (_event: string, file: string | null): void => {
    // Ignore other locks' files and duplicate events. One record can cause up to three events.
    if (file && (!file.startsWith(prefix) || file === lastRemoved)) return;
    if (file && existsSync(path.join(folder, file))) return;
    lastRemoved = file;
    onRemoval();
  };
  try {
    // On Windows, libuv can abort the process if the watched path contains a short name such as RUNNER~1.
    const watched = process.platform === "win32" ? realpathSync.native(folder) : folder;
    return watch(watched, { persistent: false }, onEvent).on("error", () => undefined);
  } catch {
    return undefined;
  }
}
