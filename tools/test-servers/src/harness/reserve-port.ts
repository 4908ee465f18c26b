import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { cachePath } from "./cache-folder.ts";
import { isRunning } from "./is-running.ts";

/**
 * Reserves a port until this process exits. Returns false if a running process has reserved it. The port of a server
 * that is down looks free, so another test could otherwise take it before the server restarts.
 */
export function reservePort(port: number, folder: string = cachePath("ports")): boolean {
  const file = join(folder, String(port));
  const pid = readPid(file);
  if (pid > 0 && isRunning(pid)) return false;
  try {
    mkdirSync(folder, { recursive: true });
    writeFileSync(file, String(process.pid));
  } catch {
    // Servers also start with a read-only cache folder, where the port remains unreserved.
  }
  return true;
}

function readPid(file: string): number {
  try {
    return Number(readFileSync(file, "utf8"));
  } catch {
    return 0;
  }
}
