import { existsSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { systemClock } from "@holdfast/core";
import { holdfastStrategy } from "../bench/holdfast-strategy.ts";
import { requireUrl, type Target } from "../bench/strategy.ts";
import type { BackendFixture } from "../fixture.ts";
import { mountDisk } from "./disk.ts";
import { diskFaults, type FileDeployment } from "./faults.ts";
import { flock } from "./flock.ts";
import { fileOutages } from "./outages.ts";
import { properLockfile } from "./proper-lockfile.ts";

/** The name of a holder's file contains its expiry time. */
const HELD = /\.(\d+)\.\w+$/;

export const fixture: BackendFixture<FileDeployment> = {
  id: "file",
  title: "Local files",
  programs: [],
  suite: "test",
  async start({ purpose, outage } = {}) {
    const home = mkdtempSync(path.join(tmpdir(), `holdfast-locks-${process.pid}-`));
    const disk = purpose === "chaos" || outage === "read-only" ? mountDisk(home) : undefined;
    const folder = disk === undefined ? home : path.join(home, "locks");
    return {
      url: pathToFileURL(folder).href,
      servers: [],
      disk,
      leftovers: async () => (existsSync(folder) ? leftIn(folder) : []),
      async [Symbol.asyncDispose]() {
        disk?.unmount();
        rmSync(home, { recursive: true, force: true, maxRetries: 5 });
      },
    };
  },
  driverUrls: (url) => [fileURLToPath(url)],
  outages: fileOutages,
  bench: {
    strategies: [
      holdfastStrategy({
        id: "file",
        about: "Holdfast on local files, for the processes of one host",
        backend: "file",
        abilities: { fairness: false },
        comparedWith: ["proper-lockfile", "proper-lockfile-tuned", "flock"],
        url: folderUrl,
        cliUrl: folderUrl,
      }),
      ...properLockfile,
      flock,
    ],
    workload: { remains: "the folder remains, and can contain a small subfolder for each name" },
    traits: {
      lacks: ["FIFO order"],
      reach: "one host",
      failoverRisk: "no failover",
      url: "file:///FOLDER",
    },
  },
  chaos: {
    about: "a local folder, without a server",
    faults: diskFaults,
    skips: { "worker-suspended": "all processes of a host are suspended together" },
    // Waiters are not served in FIFO order.
    check: { turnMs: Number.POSITIVE_INFINITY },
  },
};

function folderUrl(target: Target): string {
  return pathToFileURL(requireUrl(target)).href;
}

/** Lists unexpired holders and unknown files. The token counter, `turn`, is permanent and is not listed. */
function leftIn(folder: string): readonly string[] {
  return readdirSync(folder).flatMap((entry) => {
    const files = readdirSync(path.join(folder, entry)).filter((file) => file !== "turn");
    return files.flatMap((file) => {
      const [, endsAtMs] = HELD.exec(file) ?? [];
      if (endsAtMs === undefined) return [`${entry}/${file}`];
      return Number(endsAtMs) > systemClock.bootMs() ? ["a lock that is held"] : [];
    });
  });
}
