import type { RunRecord } from "../harness/run-record.ts";
import type { WorkloadSettings } from "./workload-settings.ts";

/** The time from a request's scheduled arrival to its grant. Null if the request failed, which ranks above every time. */
export type WaitMs = number | null;

/** Percentiles over the requests of all rounds. */
export interface Waits {
  readonly p50Ms: WaitMs;
  readonly p99Ms: WaitMs;
  /** The longest wait. Absent in older results. */
  readonly maxMs?: WaitMs;
  /** The wait at each of the result's `percentiles`. */
  readonly curveMs: readonly WaitMs[];
}

/** What a row measures. No field contains a secret. */
export interface RowLabel {
  /** Unique in a result: a strategy's id, a configured backend's name, or a URL's scheme and host. */
  readonly id: string;
  /** The strategy's description, or the location of a user's backend. */
  readonly about: string;
  /** Whether this is another library. */
  readonly isPeer: boolean;
  /** The id of the row that represents Holdfast on the same servers. Older results have their own id for a variant of Holdfast. */
  readonly group: string;
}

export interface WorkloadRow extends RowLabel, Waits {
  readonly processes: number;
  readonly requests: number;
  /** Requests that were rejected or unfinished. */
  readonly failures: number;
  /** The failures that were still waiting after the result's `waitMsMax`. */
  readonly unfinished: number;
  readonly firstError?: string;
  /** Why a client process ended early. The row then covers only the rounds before that. */
  readonly clientFailure?: string;
  /** Grants of a name that another request still held. */
  readonly overlaps: number;
  readonly roundP99Ms: readonly WaitMs[];
  /** Absent in older results, like `roundFailures`. */
  readonly roundP50Ms?: readonly WaitMs[];
  readonly roundFailures?: readonly number[];
  /** The fewest calls with which a process warmed up. Absent in older results. */
  readonly warmUpCalls?: number;
  /** The p99 of the time from a scheduled arrival until the client sent the request. */
  readonly lagP99Ms: number;
  /** Why the row supports no conclusion. */
  readonly inconclusive?:
    | "client-failure"
    | "few-requests"
    | "short-slices"
    | "client-lag"
    | "growing-queue";
  /** Absent without a target. False for a row that is inconclusive or has overlaps. */
  readonly meetsTarget?: boolean;
}

/** A FIFO queue per name without any cost, on the same arrivals. */
export interface IdealRow extends Waits {
  /** The id of the row whose measured hold times it uses. */
  readonly holdsOf: string;
  readonly meetsTarget?: boolean;
}

export interface Conclusion {
  readonly kind: "overlaps" | "nothing" | "inconclusive" | "met" | "missed" | "fastest";
  readonly text: string;
  readonly exitCode: 0 | 1;
}

/** The result of `--workload`, as written by `--json`. */
export interface WorkloadResult extends RunRecord {
  /** Distinguishes it from the result of the scenarios. */
  readonly kind: "workload";
  readonly startedAt: string;
  /** The flags that repeat the run, with only the scheme of each URL. */
  readonly flags: readonly string[];
  readonly settings: WorkloadSettings;
  /** The length of a slice. */
  readonly seconds: number;
  /** The complete rounds. */
  readonly rounds: number;
  readonly waitMsMax: number;
  /** Ascending, from 0 to 99.9. */
  readonly percentiles: readonly number[];
  readonly rows: readonly WorkloadRow[];
  /** Absent if no request was granted. */
  readonly ideal?: IdealRow;
  readonly notMeasured: readonly {
    readonly id: string;
    readonly why: string;
    /** Set for a user's backend that granted no lock. */
    readonly isUnusable?: boolean;
  }[];
  /** Present with `--url` and `--config`. */
  readonly cleanup?: Cleanup;
  readonly conclusion: Conclusion;
}

/** The state of the user's backends after the run. */
export interface Cleanup {
  /** The start of every lock name of the run. */
  readonly namePrefix: string;
  /** One sentence for each backend, on what was removed or remains. */
  readonly notes: readonly string[];
  /** One message for each backend that could not be cleaned. */
  readonly failures: readonly string[];
}
