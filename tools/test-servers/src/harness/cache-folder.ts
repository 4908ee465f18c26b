import { homedir } from "node:os";
import { join } from "node:path";

/** A path in the user's cache folder, which all checkouts share. */
export function cachePath(name: string): string {
  return join(process.env["XDG_CACHE_HOME"] || join(homedir(), ".cache"), "holdfast", name);
}
