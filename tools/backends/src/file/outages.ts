import { chmodSync, existsSync, readdirSync, readlinkSync } from "node:fs";
import { fileURLToPath } from "node:url";
import type { OutageProfile } from "../outage-profile.ts";
import type { FileDeployment } from "./faults.ts";

const OWN_FILES = "/proc/self/fd";

export const fileOutages: OutageProfile<FileDeployment> = {
  limits: {
    footprint: { connections: 0, requests: 0 },
    replacementsPerMinute: 0,
  },
  // Open files are counted instead of connections. Only this process's files are visible.
  footprint: async ({ url }) => ({ connections: openFileCount(fileURLToPath(url)), requests: 0 }),
  async prepare(id, { url, disk }) {
    if (id === "blocked") return "file operations are synchronous, so none can be abandoned";
    if (id === "read-only") {
      if (disk === undefined) return "it needs permission to mount a file system";
      return { begin: () => disk.protect(), end: () => disk.unprotect() };
    }
    if ((process.getuid?.() ?? 0) === 0) return "file modes restrict only ordinary POSIX users";
    const setMode = async (mode: number) => chmodSync(fileURLToPath(url), mode);
    return { begin: () => setMode(0), end: () => setMode(0o700) };
  },
};

function openFileCount(folder: string): number {
  if (!existsSync(OWN_FILES)) return 0;
  return readdirSync(OWN_FILES).filter((fd) => {
    try {
      return readlinkSync(`${OWN_FILES}/${fd}`).startsWith(folder);
    } catch {
      // The descriptor was closed after it was listed.
      return false;
    }
  }).length;
}
