import type { Finding } from "@holdfast/core/provider";
import { describeReport, isSameMaster } from "./master-discovery.ts";
import {
  EPOCH_UNKNOWN,
  FAILOVER_CHANNELS,
  type MasterReport,
  type SentinelLink,
} from "./sentinel-link.ts";

/** Checks that a sentinel is reachable, reports `master`, and permits the commands that detect a failover. */
export async function sentinelFindings(
  link: SentinelLink,
  master: MasterReport | undefined,
  withTimeout: <Value>(promise: Promise<Value>) => Promise<Value | undefined>,
): Promise<readonly Finding[]> {
  const findings: Finding[] = [];
  const warn = (problem: string, remedy: string): void => {
    findings.push({ severity: "warning", what: `sentinel ${link.name} ${problem}`, remedy });
  };
  const report = await withTimeout(link.report()).catch((error: Error) => error);
  if (report === undefined || report instanceof Error) {
    warn(
      `did not return the master's address (${report?.message ?? "timed out"})`,
      "restore this sentinel, or remove it from the list of sentinels",
    );
    return findings;
  }
  if (master !== undefined && !isSameMaster(report, master)) {
    warn(
      `reports master ${describeReport(report)} instead of ${describeReport(master)}`,
      "unless a failover is in progress, reconfigure it with SENTINEL REMOVE and SENTINEL MONITOR. That discards its settings for this master, such as auth-pass, so restore them with SENTINEL SET",
    );
  }
  if (report.configEpoch === EPOCH_UNKNOWN) {
    warn(
      "denies SENTINEL MASTER, so its config-epoch cannot be compared with those of other sentinels",
      "run on the sentinel: ACL SETUSER <user> +sentinel|master",
    );
  }
  if (await withTimeout(link.isSubscribeDenied)) {
    warn(
      "denies subscriptions, so a manual failover is detected up to 1 second late",
      `run on the sentinel: ACL SETUSER <user> +subscribe &${FAILOVER_CHANNELS.join(" &")}`,
    );
  }
  return findings;
}
