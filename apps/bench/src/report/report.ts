import type { Judgement } from "../gates/judgement.ts";
import type { Outcome, ResultKey } from "../method/outcome.ts";
import type { Spread } from "../method/spread.ts";
import type { AddedLatency } from "../network/relay.ts";
import type { Machine } from "./machine.ts";
import type { Versions } from "./versions.ts";

/** What a run says about the user's own servers. */
export interface GivenServersNote {
  /** Scheme, host and port of each. */
  readonly urls: readonly string[];
  /** What every key of the run contained. */
  readonly namePrefix: string;
  readonly keysRemoved: number;
  /** Why keys were left behind, a line for each server. */
  readonly failures: readonly string[];
}

/** Something that two runs can both have measured. */
export interface Figure extends ResultKey {
  readonly metric: string;
  /** The strategy that it is divided by; absent for a count. */
  readonly dividedBy?: string;
}

/** A figure that two runs disagree about by more than the noise of either. */
export interface Change extends Figure {
  readonly before: Spread;
  readonly after: Spread;
}

/** What became of an older run's figures in a newer one. */
export interface Comparison {
  readonly changes: readonly Change[];
  /** How many figures both runs have, changed or not. */
  readonly comparedCount: number;
  /** How the machines, versions and lengths of the two runs differ, a sentence each. */
  readonly differences: readonly string[];
}

/** Everything a run found out: what `--json` writes. The types say what each field is. */
export interface Report extends Outcome {
  readonly machine: Machine;
  readonly versions: Versions;
  /** False when the run was interrupted. */
  readonly complete: boolean;
  /** True for a `--quick` run: too short to conclude anything from. */
  readonly notForGating: boolean;
  /** True where locks were looked at during the run, which costs. */
  readonly watched?: true;
  /** When it began, as ISO 8601 has it; absent in results of before it was written down. */
  readonly startedAt?: string;
  /** The flags that make such a run again, without passwords; absent as well. */
  readonly flags?: readonly string[];
  /** The measured commit. Present with `--publish`. */
  readonly commit?: string;
  /** Present with `--latency`. It applies to the results that have `latencyMs` in their `params`. */
  readonly latency?: AddedLatency;
  /** Present with `--url`. */
  readonly givenServers?: GivenServersNote;
  /** Present with `--gate`. */
  readonly gates?: readonly Judgement[];
  /** Present with `--compare`. */
  readonly comparison?: Comparison;
}
