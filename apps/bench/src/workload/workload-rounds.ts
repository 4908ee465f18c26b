import { messageOf, type Participant, runRounds } from "../harness/rounds/rounds.ts";
import { UnreachableError } from "../harness/servers/user-servers.ts";
import type { Candidate } from "./candidate.ts";
import { Service, type ServiceOptions } from "./service.ts";
import type { WorkloadResult } from "./workload-result.ts";
import { idealOf, rowOf } from "./workload-rows.ts";

export interface SliceProgress {
  /** The row that is being started or measured. */
  readonly id: string;
  readonly done: number;
  readonly total: number;
  /** How long the run has waited for the row's restart guard. Absent while it measures. */
  readonly guardSeconds?: number;
}

interface Listener {
  onSlice(progress: SliceProgress): void;
  onRound(): void;
}

type Entry = Participant & { readonly probe: Service };

/** Measures the candidates in interleaved rounds. */
export class WorkloadRounds {
  readonly #entries: readonly Entry[];
  readonly #options: ServiceOptions;
  /** The complete rounds. */
  #roundCount = 0;
  /** The user's backends that granted no lock. */
  readonly #unusable = new Set<Entry>();

  constructor(candidates: readonly Candidate[], options: ServiceOptions) {
    this.#options = options;
    this.#entries = candidates.map((candidate, index) => ({
      strategyId: candidate.label.id,
      group: candidate.label.group,
      probe: new Service(candidate, { ...options, namePrefix: `${options.namePrefix}${index}-` }),
      samples: [],
      failure: candidate.missing,
    }));
  }

  /** Ends all processes before it returns. Throws an {@link UnreachableError} if the user's backends grant no lock and nothing else can be measured. */
  async run({ onSlice, onRound }: Listener): Promise<void> {
    const { effort, signal } = this.#options;
    let done = 0;
    const progressOf = (id: string) => ({ id, done, total: this.#active.length * effort.rounds });
    const listener = {
      onSlice: (id: string) => onSlice(progressOf(id)),
      onSample: () => {
        done += 1;
      },
    };
    const endRound = (): void => {
      if (this.#active.length === 0) return;
      this.#roundCount += 1;
      onRound();
    };
    const stop = () => Promise.all(this.#entries.map(({ probe }) => probe.stop()));
    signal.addEventListener("abort", stop);
    try {
      for (const entry of this.#active) {
        const progress = progressOf(entry.strategyId);
        onSlice(progress);
        await this.#start(entry, (guardSeconds) => onSlice({ ...progress, guardSeconds }));
      }
      if (this.#active.length === 0 && this.#unusable.size > 0) {
        const reasons = Array.from(
          this.#unusable,
          ({ probe: { candidate }, failure }) =>
            `cannot use ${candidate.label.id} (${candidate.label.about}): ${failure}`,
        );
        throw new UnreachableError(reasons.join("; "));
      }
      await runRounds(this.#entries, { ...effort, signal, listener, onRound: endRound });
    } finally {
      signal.removeEventListener("abort", stop);
      await stop();
    }
  }

  /** The rows on which a release was not confirmed. */
  get doubtfulIds(): readonly string[] {
    return this.#entries.flatMap(({ probe, strategyId }) => (probe.isInDoubt ? strategyId : []));
  }

  get unusableIds(): readonly string[] {
    return Array.from(this.#unusable, ({ strategyId }) => strategyId);
  }

  /** Covers only complete rounds, so that all rows have the same arrivals. An overlap is always reported. */
  figures(): Pick<WorkloadResult, "rounds" | "rows" | "ideal" | "notMeasured"> {
    const rounds = this.#roundCount;
    const load = { ...this.#options, rounds: this.#options.rounds.slice(0, rounds) };
    const hasRow = ({ probe }: Entry) =>
      (rounds > 0 && probe.slices.length > 0) || probe.overlaps > 0;
    const recordings = this.#entries.filter(hasRow).map(({ probe, failure }) => ({
      label: probe.candidate.label,
      processes: probe.processes,
      slices: probe.slices,
      warmUpCalls: probe.warmUpCalls,
      overlaps: probe.overlaps,
      firstError: probe.firstError,
      clientFailure: failure,
    }));
    const ideal = idealOf(recordings, load);
    return {
      rounds,
      rows: recordings.map((recording) => rowOf(recording, load)),
      ...(ideal && { ideal }),
      notMeasured: this.#entries
        .filter((entry) => !hasRow(entry))
        .map((entry) => ({
          id: entry.strategyId,
          why: entry.failure ?? "no round was completed",
          ...(this.#unusable.has(entry) && { isUnusable: true }),
        })),
    };
  }

  get #active(): readonly Entry[] {
    return this.#entries.filter(({ failure }) => failure === undefined);
  }

  async #start(entry: Entry, onGuard: (seconds: number) => void): Promise<void> {
    const { routes, keepsProcesses, signal, log } = this.#options;
    try {
      const isRouted = await entry.probe.start(onGuard);
      if (routes !== undefined && !isRouted) {
        entry.failure = "--latency cannot delay the connections of a worker thread";
      }
    } catch (error) {
      if (signal.aborted) return;
      entry.failure = messageOf(error);
      log(`skipping ${entry.strategyId}: ${entry.failure}`);
      if (!("strategyId" in entry.probe.candidate.source)) this.#unusable.add(entry);
    }
    if (!keepsProcesses || entry.failure !== undefined) await entry.probe.stop();
  }
}
