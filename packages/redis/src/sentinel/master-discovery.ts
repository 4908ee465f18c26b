import { LockError, type Timer } from "@holdfast/core";
import { faultError, startPatientTimer } from "@holdfast/core/provider";
import type { RedisSettings } from "../redis-options.ts";
import { startBriefTimer } from "./brief-timer.ts";
import {
  type Address,
  type Connector,
  formatAddress,
  type SentinelAccess,
} from "./sentinel-access.ts";
import { type MasterReport, SentinelLink } from "./sentinel-link.ts";

/** Once a majority agrees, the remaining sentinels have this long to report a newer epoch. */
const STRAGGLER_MS = 50;
/** Replaces `STRAGGLER_MS` in the first discovery, which also has to connect. */
const FIRST_STRAGGLER_MS = 250;

interface DiscoveryOptions {
  readonly access: SentinelAccess;
  readonly connector: Connector;
  readonly settings: RedisSettings;
  onFailover(): void;
}

type OnReport = (report: MasterReport) => void;

/** The results of querying several sentinels at once. */
interface Survey {
  readonly reports: MasterReport[];
  /** The errors of the failed queries, by sentinel address. */
  readonly errors: Map<string, LockError>;
}

/** Queries all sentinels and chooses the master: the highest `config-epoch` wins, then the most votes. */
export class MasterDiscovery {
  /** The configured sentinels. */
  readonly links: readonly SentinelLink[];
  readonly #options: DiscoveryOptions;
  readonly #linksByName = new Map<string, SentinelLink>();
  /** The epoch of the master that was chosen last. */
  #configEpoch = Number.NEGATIVE_INFINITY;
  #isClosed = false;

  constructor(options: DiscoveryOptions) {
    this.#options = options;
    this.links = this.#linksTo(options.access.sentinels);
  }

  /** Rejects with outcome `not-applied` if the replies do not identify the master. Calls `onReport` as each reply arrives. */
  async findMaster(onReport?: OnReport): Promise<MasterReport> {
    const survey = await this.#survey(this.links, onReport);
    const { reports } = survey.reports.length > 0 ? survey : await this.#surveyDiscovered(onReport);
    if (reports.length === 0) throw noReport(survey.errors);
    const master = this.#choose(reports);
    if (master === undefined) throw undecided(reports, this.links.length);
    this.#configEpoch = master.configEpoch;
    return master;
  }

  close(): void {
    this.#isClosed = true;
    for (const link of this.#linksByName.values()) link.close();
  }

  /**
   * Chooses the master. A minority's report is accepted unless it appears stale, so that locks stay available while
   * sentinels are down. A lower epoch than before, as after rebuilding the deployment, requires a majority.
   */
  #choose(reports: readonly MasterReport[]): MasterReport | undefined {
    const votes = winningVotes(reports);
    if (this.#isMajority(votes)) return votes[0];
    return votes.find(({ configEpoch, isIsolated }) => {
      const isSuperseding = reports.some((other) => other.configEpoch < configEpoch);
      return configEpoch >= this.#configEpoch && (!isIsolated || isSuperseding);
    });
  }

  #isMajority(votes: readonly MasterReport[]): boolean {
    return votes.length > this.links.length / 2;
  }

  /** Waits for every sentinel, but only for a limited time once the replies identify a master. */
  #survey(links: readonly SentinelLink[], onReport?: OnReport): Promise<Survey> {
    const { clock, commandTimeoutMs } = this.#options.settings;
    const survey: Survey = { reports: [], errors: new Map() };
    const stragglerMs = Number.isFinite(this.#configEpoch) ? STRAGGLER_MS : FIRST_STRAGGLER_MS;
    let timer: Timer | undefined;
    let isFinished = false;
    return new Promise((resolve) => {
      const finish = (): void => {
        isFinished = true;
        timer?.cancel();
        resolve(survey);
      };
      const record = (report: MasterReport): void => {
        if (isFinished) return;
        survey.reports.push(report);
        onReport?.(report);
        timer?.cancel();
        if (this.#choose(survey.reports) === undefined) return;
        timer = this.#isMajority(winningVotes(survey.reports))
          ? startBriefTimer(clock, stragglerMs, finish)
          : startPatientTimer(clock, commandTimeoutMs, finish);
      };
      const queries = links.map((link) =>
        link.report().then(record, (error: LockError) => survey.errors.set(link.name, error)),
      );
      void Promise.all(queries).then(finish);
    });
  }

  #surveyDiscovered(onReport?: OnReport): Promise<Survey> {
    const links = this.#isClosed ? [] : this.#linksTo(this.#options.access.discovered());
    return this.#survey(
      links.filter((link) => !this.links.includes(link)),
      onReport,
    );
  }

  #linksTo(addresses: readonly Address[]): readonly SentinelLink[] {
    const { access, connector, settings, onFailover } = this.#options;
    const options = { masterName: access.masterName, settings, onFailover };
    const links = addresses.map((address) => {
      const name = formatAddress(address);
      const link =
        this.#linksByName.get(name) ??
        new SentinelLink(name, { ...options, open: () => connector.openSentinel(address) });
      this.#linksByName.set(name, link);
      return link;
    });
    return [...new Set(links)];
  }
}

/** Run IDs are comparable only within one epoch: during a failover a sentinel still reports the old master's. */
export function isSameMaster(one: MasterReport, other: MasterReport): boolean {
  if (formatAddress(one.address) === formatAddress(other.address)) return true;
  return one.runId !== "" && one.runId === other.runId && one.configEpoch === other.configEpoch;
}

/** The reports for the master with the most votes in the highest epoch. Empty on a tie. */
function winningVotes(reports: readonly MasterReport[]): readonly MasterReport[] {
  const epoch = Math.max(...reports.map(({ configEpoch }) => configEpoch));
  const newest = reports.filter(({ configEpoch }) => configEpoch === epoch);
  const groups = newest.map((one) => newest.filter((other) => isSameMaster(one, other)));
  const [best = [], ...others] = groups.sort((one, other) => other.length - one.length);
  const isTie = others.some((group) => group.length === best.length && group[0] !== best[0]);
  return isTie ? [] : best;
}

/** A permanent error takes precedence, because it needs an operator. */
function noReport(errors: Survey["errors"]): LockError {
  const all = [...errors.values()];
  const main = all.find(({ code }) => code !== "BACKEND_UNAVAILABLE") ?? all[0];
  const details = [...errors].map(
    ([name, error]) =>
      `\n  ${name}: ${(error.cause instanceof Error ? error.cause : error).message}`,
  );
  const message = `redis: no sentinel returned the master's address:${details.join("")}`;
  return new LockError(main?.code ?? "BACKEND_UNAVAILABLE", message, {
    cause: main?.cause,
    outcome: "not-applied",
  });
}

function undecided(reports: readonly MasterReport[], sentinelCount: number): LockError {
  const views = reports.map(describeReport).join(", ");
  const text =
    `${reports.length} of ${sentinelCount} sentinels replied, and their reports conflict or are stale: ${views}; ` +
    "restore the unreachable sentinels or reconfigure the stale ones";
  return faultError("redis", { kind: "passing", reason: "STALESENTINEL", text });
}

export function describeReport({ address, configEpoch }: MasterReport): string {
  return `${formatAddress(address)} (config-epoch ${configEpoch < 0 ? "unknown" : configEpoch})`;
}
