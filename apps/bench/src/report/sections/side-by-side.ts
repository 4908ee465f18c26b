import { fixtures } from "@holdfast/backends";
import type { Traits } from "@holdfast/backends/bench/bench-profile";
import { strategiesOf } from "@holdfast/backends/bench/strategies";
import type { Strategy } from "@holdfast/backends/bench/strategy";
import { memory } from "@holdfast/backends/memory/memory";
import { isAt, type Result } from "../../harness/figures/outcome.ts";
import {
  contention,
  crashedHolder,
  manyCallers,
  type NamedVariant,
  oneCaller,
  oneWaiter,
} from "../../scenarios/plans/named-variants.ts";
import type { ScenarioResult } from "../../scenarios/run/scenario-result.ts";
import { familyOf } from "./family.ts";
import { strategiesByServer } from "./given-servers.ts";
import { withMeasuredLatency } from "./latency-text.ts";

/** A figure by which backends are compared. */
interface Measure {
  readonly title: string;
  readonly about: string;
  readonly namedVariant: NamedVariant;
  readonly metric: string;
}

/** Holdfast on one backend. */
interface Backend extends Partial<Traits> {
  readonly title: string;
  readonly strategy: Strategy;
}

/** One measure of one backend. Either result may be missing. */
export interface Reading {
  readonly backend: Backend;
  readonly loopback: Result | undefined;
  readonly delayed: Result | undefined;
}

/** One measure, with a reading for every backend of the comparison. */
export interface Panel extends Measure {
  readonly readings: readonly Reading[];
}

/** The measured backends, and their figures on common axes. */
export interface SideBySide {
  readonly commits: ScenarioResult["commits"];
  readonly backends: readonly Backend[];
  readonly panels: readonly Panel[];
  readonly recovery: Panel | undefined;
  /** Names the two series, such as "loopback" and "2 ms latency". */
  readonly labels: Readonly<Record<"loopback" | "delayed", string>>;
  /** The user's servers. Empty if the run started its own. */
  readonly givenUrls: readonly string[];
}

const MEASURES: readonly Measure[] = [
  {
    title: "Free lock",
    about: "time to acquire and release",
    namedVariant: oneCaller,
    metric: "p50Us",
  },
  {
    title: "Hand-off",
    about: "time from a release to the grant in another process",
    namedVariant: oneWaiter,
    metric: "handoffP50Ms",
  },
  {
    title: "Throughput",
    about: "locks per second, 64 callers on free names",
    namedVariant: manyCallers,
    metric: "cyclesPerSecond",
  },
  {
    title: "Contention",
    about: "new holders per second, 64 callers on one name",
    namedVariant: contention,
    metric: "switchesPerSecond",
  },
];

const RECOVERY: Measure = {
  title: "Recovery",
  about: "time until a waiter gets the lock of a holder killed partway through its TTL",
  namedVariant: crashedHolder,
  metric: "grantMs",
};

/** Holdfast's default strategy on each backend. Redlock has one for each number of servers. */
const BACKENDS: readonly Backend[] = [
  {
    title: "Memory",
    strategy: memory,
    reach: "one process",
    failoverRisk: "no failover",
    url: "memory:",
  },
  ...fixtures.flatMap((fixture) => {
    const own = strategiesOf(fixture).filter(({ id }) => familyOf(id) === "own");
    const { title = fixture.title, ...traits } = fixture.bench?.traits ?? {};
    return own
      .filter((one) => one === own.find(({ servers }) => servers === one.servers))
      .map((strategy) => ({
        ...traits,
        title: strategy.servers === undefined ? title : `${title} (${strategy.servers} servers)`,
        strategy,
      }));
  }),
];

/** Arranges a run's results by backend. Undefined if fewer than two backends have any of the figures. */
export function sideBySide(
  report: Pick<ScenarioResult, "results" | "latency" | "givenServers" | "commits">,
): SideBySide | undefined {
  const delay = `${report.latency?.requestedMs} ms latency`;
  const readingOf = ({ namedVariant, metric }: Measure, backend: Backend): Reading => {
    const { scenario, variant } = namedVariant;
    const resultIn = (title: string) =>
      report.results.find(
        (one) =>
          isAt(one, { strategy: backend.strategy.id, scenario: scenario.id, variant: title }) &&
          metric in one.metrics,
      );
    const [loopback, delayed] = [variant.title, `${variant.title}, ${delay}`].map(resultIn);
    return { backend, loopback, delayed };
  };
  const backends = BACKENDS.filter((backend) =>
    MEASURES.some((measure) => isMeasured(readingOf(measure, backend))),
  );
  if (backends.length < 2) return undefined;
  const panelOf = (measure: Measure): Panel | undefined => {
    const readings = backends.map((backend) => readingOf(measure, backend));
    return readings.some(isMeasured) ? { ...measure, readings } : undefined;
  };
  return {
    backends,
    panels: MEASURES.flatMap((measure) => panelOf(measure) ?? []),
    recovery: panelOf(RECOVERY),
    labels: {
      loopback: report.givenServers ? "direct" : "loopback",
      delayed: withMeasuredLatency(delay, report),
    },
    commits: report.commits,
    givenUrls: [...strategiesByServer(report).keys()],
  };
}

/** The series for which a panel has any result. */
export function seriesOf({ readings }: Panel): readonly ("loopback" | "delayed")[] {
  return (["loopback", "delayed"] as const).filter((series) => readings.some((one) => one[series]));
}

function isMeasured({ loopback, delayed }: Reading): boolean {
  return (loopback ?? delayed) !== undefined;
}
