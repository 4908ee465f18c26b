import { readFileSync } from "node:fs";
import { arch, cpus, loadavg, platform, release, totalmem } from "node:os";

/** The machine of a run. Absolute figures are not comparable between machines, but ratios roughly are. */
export interface Machine {
  readonly cpu: string;
  readonly cores: number;
  readonly memoryGib: number;
  readonly os: string;
  readonly arch: string;
  /** The one-minute load average before the run. A value above 0.5 indicates other activity. */
  readonly loadBefore: number;
  /** The core that the clients were pinned to, or null if they were not pinned. */
  readonly pinnedCore: number | null;
  /** Whether the servers were pinned to the same core. False for containers, and null without servers. */
  readonly serverPinned: boolean | null;
}

/** Call this before starting servers, which raises the load. */
export function describeMachine(pinnedCore: number | undefined): Omit<Machine, "serverPinned"> {
  return {
    cpu: cpus()[0]?.model.trim() ?? "unknown",
    cores: cpus().length,
    memoryGib: Math.round((totalmem() / 2 ** 30) * 10) / 10,
    os: `${osName()} (${platform()} ${release()})`,
    arch: arch(),
    loadBefore: Math.round((loadavg()[0] ?? 0) * 100) / 100,
    pinnedCore: pinnedCore ?? null,
  };
}

function osName(): string {
  try {
    const text = readFileSync("/etc/os-release", "utf8");
    return /^PRETTY_NAME="?([^"\n]+)/m.exec(text)?.[1] ?? platform();
  } catch {
    return platform();
  }
}
