import { mkdir, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { type OutageProfile, timeLimitsOf } from "@holdfast/backends";
import type { ChaosDeployment } from "@holdfast/backends/chaos/fault";
import { UsageError } from "@holdfast/command-line";
import { RandomStream } from "@holdfast/command-line/random-stream";
import { FileRecorder, type HostClock, hostClock } from "@holdfast/history";
import { deploy } from "../deploy.ts";
import { faultsOf } from "../faults.ts";
import { messageOf } from "../message-of.ts";
import { ResourceServer } from "../resource/resource-server.ts";
import type { Subject } from "../subject.ts";
import { UnavailableError } from "../unavailable-error.ts";
import { findSubject } from "../worker/find-subject.ts";
import type { WorkerPlan } from "../worker/worker-plan.ts";
import { type Bounds, boundsOf } from "./bounds.ts";
import { CalmPeriods } from "./calm-periods.ts";
import { checkRun } from "./check-run.ts";
import { type Choice, chooseFaults } from "./choose-faults.ts";
import { FaultInjector } from "./fault-injector.ts";
import { type FootprintPeak, FootprintWatch } from "./footprint-watch.ts";
import type { Problem, ReportProblem } from "./problem.ts";
import { ProcessFleet } from "./process-fleet.ts";
import { readRun } from "./read-run.ts";
import type { RunListener, RunRequest } from "./run-request.ts";
import type { Finished, RunResult } from "./run-result.ts";
import { WorkerProcess } from "./worker-process.ts";

const NAMES: readonly string[] = ["orders", "reports", "billing/eu", "billing/us", "mail"];
const CLIENT_COUNT = 2;
const CALLERS_PER_CLIENT = 2;
const FAULT_PERIOD_MS = 30_000;
/** A network fault can hide the end of a process from the servers, so its connections are allowed for this long. */
const ENDED_PROCESS_MS = 10_000;
const UPDATE_EVERY_MS = 250;
const LEFTOVERS_EVERY_MS = 200;
/** Allowed for the probe process in addition to its lock waits. */
const PROBE_MS_MAX = 60_000;
const MS_PER_MINUTE = 60_000;
const NS_PER_MINUTE = MS_PER_MINUTE * 1e6;
/** Limits the log output, because another library may violate one rule hundreds of times. */
const LOGGED_PER_RULE_MAX = 20;
const PROBLEMS_PER_RULE_MAX = 10_000;

interface Parts {
  readonly request: RunRequest;
  readonly subject: Subject;
  readonly deployment: ChaosDeployment;
  readonly folder: string;
  readonly clock: HostClock;
  readonly recorder: FileRecorder;
  readonly resource: ResourceServer;
  readonly resourcePath: string;
  readonly signal: AbortSignal;
  readonly listener: RunListener;
}

/** Runs one lock library on one deployment under faults, and checks the recorded history. */
export class Conductor {
  readonly #parts: Parts;
  readonly #bounds: Bounds;
  readonly #problems: Problem[] = [];
  readonly #fleet: ProcessFleet;
  readonly #injector: FaultInjector;
  readonly #choice: Choice;
  /** Undefined if G-14 and G-15 do not apply to the subject. */
  readonly #outages: OutageProfile | undefined;
  readonly #startedMs: number = performance.now();
  /** The duration of the workload. */
  #workloadNs = 0;
  #abortReason: string | undefined;

  private constructor(parts: Parts) {
    const { request, subject, deployment, recorder, signal, clock } = parts;
    this.#parts = parts;
    this.#bounds = boundsOf(deployment.profile);
    this.#outages = subject.hasOutageLimits ? request.fixture.outages : undefined;
    this.#choice = chooseFaults(deployment, subject, {
      known: faultsOf(request.fixture),
      requested: request.faults,
    });
    this.#fleet = new ProcessFleet({
      size: request.processCount,
      planOf: (process) => this.#planOf(process, "work"),
      env: clock.env,
      recorder,
      reportProblem: this.#reportProblem,
      signal,
    });
    const ttlMsMax = Math.max(...this.#bounds.ttlsMs);
    const scene = { deployment, fleet: this.#fleet, ttlMsMax, signal };
    const { faults } = this.#choice;
    this.#injector = new FaultInjector({ seed: request.seed, faults, scene, recorder });
  }

  /** Resolves after all servers and workers have stopped. Aborting `signal` ends the run early. */
  static async run(
    request: RunRequest,
    signal: AbortSignal,
    listener: RunListener,
  ): Promise<Finished> {
    const subject = await subjectOf(request);
    listener.log(`starting ${request.fixture.chaos?.about ?? request.fixture.title}`);
    await using deployment = await startBackend(request);
    const folder = await folderOf(request);
    const resourceFolder = await mkdtemp(path.join(tmpdir(), "holdfast-chaos-"));
    const resourcePath = path.join(resourceFolder, "resource.sock");
    // The history is kept if the run throws.
    let isKept = true;
    try {
      await using resource = await ResourceServer.start(resourcePath);
      const clock = hostClock({});
      using recorder = new FileRecorder(path.join(folder, "chaos.jsonl"), clock.nowNs);
      const parts = {
        request,
        subject,
        deployment,
        folder,
        clock,
        recorder,
        resource,
        resourcePath,
      };
      const finished = await new Conductor({ ...parts, signal, listener }).#execute();
      isKept = finished.result.historyFolder !== undefined;
      return finished;
    } catch (error) {
      throw new Error(`the run failed; its history is in ${folder}`, { cause: error });
    } finally {
      await rm(resourceFolder, { recursive: true, force: true });
      if (!isKept) await rm(folder, { recursive: true, force: true });
    }
  }

  async #execute(): Promise<Finished> {
    const { request, signal, listener, clock } = this.#parts;
    const ticker = setInterval(() => this.#reportProgress(), UPDATE_EVERY_MS);
    using footprint = this.#watchFootprint();
    signal.addEventListener("abort", () => this.#recordEnd(), { once: true });
    try {
      await this.#fleet.ready();
      const workloadStartNs = clock.nowNs();
      await this.#runPeriods(request.minutes * MS_PER_MINUTE).finally(() => {
        this.#workloadNs = clock.nowNs() - workloadStartNs;
      });
      listener.log("all faults have healed; stopping the workers");
      if (!signal.aborted) await this.#checkProgress();
      await this.#fleet.close();
      if (!signal.aborted) await this.#checkLeftovers();
    } catch (error) {
      // Ctrl-C also stops the servers, so errors are expected after an abort.
      if (!signal.aborted) this.#abortReason = messageOf(error);
      await this.#fleet.abandon();
    } finally {
      clearInterval(ticker);
    }
    listener.log("checking the history");
    return await this.#finish(footprint?.peak);
  }

  #watchFootprint(): FootprintWatch | undefined {
    const outages = this.#outages;
    if (outages === undefined) return undefined;
    // Besides its own clients, a worker opens one for each recovery check. The final probe is one more process.
    const providerCount = (): number =>
      (this.#fleet.recentCount(ENDED_PROCESS_MS) + 1) * CLIENT_COUNT + this.#fleet.size;
    return new FootprintWatch({
      limits: outages.limits.footprint,
      measure: () => outages.footprint(this.#parts.deployment),
      providerCount,
      reportProblem: this.#reportProblem,
    });
  }

  /** Records an open-ended fault, which suspends the time limits while servers and workers stop in any order. */
  #recordEnd(): void {
    const what = { process: "chaos", client: "", hold: "end", name: "", phase: "ok" } as const;
    this.#parts.recorder.record({ ...what, operation: "fault", detail: "ended early" });
  }

  /** Alternates fault periods and calm periods. The last period is calm, and takes half of a short run. */
  async #runPeriods(durationMs: number): Promise<void> {
    const { request, deployment, signal } = this.#parts;
    const random = new RandomStream(request.seed, "calm");
    const calm = new CalmPeriods({ fleet: this.#fleet, bounds: this.#bounds, random, signal });
    const endMs = performance.now() + durationMs;
    while (!signal.aborted && performance.now() < endMs) {
      const leftMs = endMs - performance.now();
      const faultMs = Math.min(FAULT_PERIOD_MS, Math.max(leftMs - calm.nextMs, leftMs / 2));
      // Computed first, so that a fault period that overruns does not shorten the calm period.
      const calmMs = Math.min(calm.nextMs, leftMs - faultMs);
      await this.#injector.run(faultMs);
      await deployment.ready();
      await Promise.all([calm.run(calmMs), this.#checkRecovery()]);
    }
  }

  async #checkRecovery(): Promise<void> {
    if (this.#outages === undefined || this.#parts.signal.aborted) return;
    await this.#fleet.checkRecovery(timeLimitsOf(this.#parts.request.fixture).recoveryMs);
  }

  /** Checks that a new process can acquire every lock while the workers keep running. */
  async #checkProgress(): Promise<void> {
    const { clock, signal } = this.#parts;
    const probe = new WorkerProcess(this.#planOf("probe", "probe"), {
      env: clock.env,
      onReport: (report) => {
        if (report.kind === "problem" && !signal.aborted)
          this.#reportProblem(report.rule, report.message);
      },
    });
    const limitMs = NAMES.length * this.#bounds.progressMs + PROBE_MS_MAX;
    const kill = (): void => probe.signal("SIGKILL");
    const timer = setTimeout(kill, limitMs);
    signal.addEventListener("abort", kill, { once: true });
    const { code, signal: by, stderr } = await probe.ended;
    clearTimeout(timer);
    signal.removeEventListener("abort", kill);
    if (code === 0 || signal.aborted) return;
    this.#reportProblem(
      "progress",
      `the probe ended with ${code ?? by} (killed after ${limitMs} ms): ${stderr}`,
    );
  }

  /** Waits for the leases of killed workers to expire, and records anything that remains as a leftover. */
  async #checkLeftovers(): Promise<void> {
    const { deployment, recorder } = this.#parts;
    const untilMs = performance.now() + this.#bounds.leftoverMs;
    let left = await deployment.leftovers();
    while (left.length > 0 && performance.now() < untilMs) {
      await sleep(LEFTOVERS_EVERY_MS);
      left = await deployment.leftovers();
    }
    const who = { process: "chaos", client: "", hold: "", name: "", phase: "ok" } as const;
    for (const detail of left) recorder.record({ ...who, operation: "leftover", detail });
  }

  async #finish(footprint: FootprintPeak | undefined): Promise<Finished> {
    const { request, subject, deployment, folder, resource, signal } = this.#parts;
    const startedMs = performance.now();
    const history = await readRun(folder);
    const { counts, ...verdict } = checkRun(history, this.#bounds.check);
    const problems = [...this.#problems, ...verdict.problems];
    const isClean =
      problems.length + verdict.undecided.length === 0 && this.#abortReason === undefined;
    const isKept = request.historyFolder !== undefined || !isClean;
    const result: RunResult = {
      backend: deployment.backend,
      subject: request.subject,
      isFenced: subject.isFenced,
      seed: request.seed,
      askedFaults: request.faults?.map(({ id }) => id),
      plannedMinutes: request.minutes,
      minutes: this.#workloadNs / NS_PER_MINUTE,
      isComplete: !signal.aborted && this.#abortReason === undefined,
      brokenOff: this.#abortReason,
      processCount: request.processCount,
      names: NAMES,
      ttlsMs: this.#bounds.ttlsMs,
      counts: { ...counts, processes: this.#fleet.startCount },
      faults: this.#injector.injected,
      leftOut: this.#choice.leftOut,
      writes: resource.resource.tallies(),
      ...verdict,
      footprint,
      problems,
      checkSeconds: (performance.now() - startedMs) / 1_000,
      historyFolder: isKept ? folder : undefined,
    };
    return { result, history };
  }

  #planOf(process: string, role: WorkerPlan["role"]): WorkerPlan {
    const { request, deployment, folder, resourcePath } = this.#parts;
    const { ttlsMs, progressMs } = this.#bounds;
    return {
      process,
      role,
      subject: request.subject,
      backend: deployment.backend,
      url: deployment.url,
      seed: request.seed,
      clientCount: CLIENT_COUNT,
      callersPerClient: CALLERS_PER_CLIENT,
      names: NAMES,
      ttlsMs,
      resourcePath,
      historyFile: path.join(folder, `${process}.jsonl`),
      probeWaitMs: progressMs,
    };
  }

  readonly #reportProblem: ReportProblem = (rule, message) => {
    const before = this.#problems.filter((problem) => problem.rule === rule).length;
    if (before >= PROBLEMS_PER_RULE_MAX) return;
    this.#problems.push({ rule, name: "", message, events: [] });
    if (before < LOGGED_PER_RULE_MAX) this.#parts.listener.log(`${rule}: ${message}`);
  };

  #reportProgress(): void {
    this.#parts.listener.update({
      elapsedMs: performance.now() - this.#startedMs,
      faultCount: this.#injector.injected.length,
      problemCount: this.#problems.length,
      activeFaults: [...this.#injector.activeFaults],
    });
  }
}

async function subjectOf(request: RunRequest): Promise<Subject> {
  const subject = await findSubject(request.subject);
  if (subject !== undefined) return subject;
  throw new UsageError(`${request.subject} exports no "subject"`);
}

async function startBackend({ fixture }: RunRequest): Promise<ChaosDeployment> {
  try {
    return await deploy(fixture);
  } catch (error) {
    throw new UnavailableError(messageOf(error), { cause: error });
  }
}

async function folderOf({ historyFolder }: RunRequest): Promise<string> {
  if (historyFolder === undefined) return await mkdtemp(path.join(tmpdir(), "holdfast-chaos-"));
  await mkdir(historyFolder, { recursive: true });
  return historyFolder;
}
