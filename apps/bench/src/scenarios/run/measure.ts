import type { LockSight } from "@holdfast/backends/bench/lock-sight";
import { serverCountOf } from "@holdfast/backends/bench/strategies";
import { durationText } from "../../harness/figures/duration-text.ts";
import type { Outcome } from "../../harness/figures/outcome.ts";
import { CorePinning } from "../../harness/machine/core-pinning.ts";
import { describeMachine } from "../../harness/machine/machine.ts";
import { describeVersions } from "../../harness/machine/versions.ts";
import { effortOf, type Plan, serverUsers, sliceSeconds } from "../../harness/rounds/plan.ts";
import type { RunListener } from "../../harness/rounds/rounds.ts";
import { withinBudget } from "../../harness/rounds/time-budget.ts";
import { errorText } from "../../harness/servers/error-text.ts";
import { ScenarioUserServers } from "../../harness/servers/scenario-user-servers.ts";
import type { ServerUrl } from "../../harness/servers/server-url.ts";
import { Servers } from "../../harness/servers/servers.ts";
import { AgentHost } from "./agent-host.ts";
import { METHOD_VERSION } from "./method-version.ts";
import type { ScenarioResult } from "./scenario-result.ts";
import { measureVariant } from "./variant-run.ts";

/** The measurements of a run and a description of its environment. */
export type Measured = Omit<ScenarioResult, "notForGating" | "flags" | "gates" | "comparison">;

/** Reports the progress of a run. */
export interface Progress extends RunListener {
  /** Prints a status message, such as the start of a server. */
  log(text: string): void;
  stop(): void;
}

/** The abort signal and progress callbacks of a run. */
export interface RunControl {
  readonly signal: AbortSignal;
  readonly progress: Progress;
  /** Called with the partial results after each variant. */
  readonly onPartialResult: (soFar: Measured) => void;
  /** Called periodically with the held and awaited locks. The monitoring overhead is included in the results. */
  readonly onLocks?: (locks: readonly LockSight[]) => void;
}

/**
 * Executes the plan on newly started servers, or on those in `urls`. Before it returns, it stops everything it started
 * and removes its keys from the user's servers. Throws an `UnreachableError` if all of them are unreachable.
 */
export async function measure(
  plan: Plan,
  urls: readonly ServerUrl[],
  { signal, progress, onPartialResult, onLocks }: RunControl,
): Promise<Measured> {
  const { items, budgetSeconds, commitMs } = plan;
  const endMs = budgetSeconds && performance.now() + budgetSeconds * 1000;
  const pinning = CorePinning.find();
  const idleMachine = describeMachine(pinning.core);
  const servers = urls.length > 0 ? await ScenarioUserServers.reach(urls) : new Servers(signal);
  // With --url, only backends that need no server are started.
  const users = serverUsers(items).filter((one) => urls.length === 0 || serverCountOf(one) === 0);
  await servers.start(users, pinning, (text) => progress.log(text));
  if (servers.note) progress.log(`keys of this run contain ${servers.note.namePrefix}`);
  const commits = {
    requestedMs: commitMs,
    times: await servers.timeCommits(serverUsers(items), commitMs),
  };
  const seconds = sliceSeconds(plan);
  if (seconds > 0 && !endMs) progress.log(`measuring takes at least ${durationText(seconds)}`);
  const machine = { ...idleMachine, serverPinned: servers.pinned ?? null };
  const strategies = items.flatMap((item) => item.strategies);
  const versions = describeVersions(servers.versions, strategies);
  const startedAt = new Date().toISOString();
  const secrets = urls.map(({ url }) => url);
  const outcomes: Outcome[] = [];
  const soFar = (complete: boolean): Measured => ({
    startedAt,
    machine,
    versions,
    method: METHOD_VERSION,
    complete,
    results: outcomes.flatMap(({ results }) => results),
    noise: outcomes.flatMap(({ noise }) => noise),
    cannot: outcomes.flatMap(({ cannot }) => cannot),
    notMeasured: outcomes.flatMap(({ notMeasured }) =>
      notMeasured.map((gap) => ({ ...gap, why: errorText(gap.why, secrets) })),
    ),
    ...(servers.note && { givenServers: servers.note }),
    ...(servers.relay && { latency: servers.relay.latency }),
    commits,
    ...(onLocks && { watched: true }),
  });
  const host = new AgentHost(pinning, servers, onLocks);
  const end = (): void => void host.kill();
  process.once("exit", end);
  signal.addEventListener("abort", end, { once: true });
  try {
    const [latencyMs] = items.flatMap((item) => item.latencyMs ?? []);
    if (latencyMs !== undefined) await servers.addLatency(latencyMs, pinning);
    for (const [index, item] of items.entries()) {
      if (signal.aborted) break;
      const planned = effortOf(plan, item);
      const effort = endMs
        ? withinBudget(planned, items.slice(index), { nowMs: performance.now(), endMs })
        : planned;
      outcomes.push(await measureVariant(item, effort, { host, signal, listener: progress }));
      const reusers = endMs ? items.slice(index + 1).flatMap((later) => later.strategies) : [];
      await host.end(reusers.map(({ id }) => id));
      onPartialResult(soFar(false));
    }
  } finally {
    await host.kill();
    await servers.stopOrLog((text) => progress.log(text));
    process.off("exit", end);
  }
  return soFar(!signal.aborted);
}
