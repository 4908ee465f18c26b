import type { LockSight } from "@holdfast/backends/bench/lock-sight";
import { serverCountOf } from "@holdfast/backends/bench/strategies";
import { AgentHost } from "../agent/agent-host.ts";
import type { Outcome } from "../method/outcome.ts";
import { effortOf, type Plan, serverUsers, sliceSeconds } from "../method/plan.ts";
import { measureVariant } from "../method/variant-run.ts";
import { durationText } from "../report/duration-text.ts";
import { describeMachine } from "../report/machine.ts";
import type { Progress } from "../report/progress.ts";
import type { Report } from "../report/report.ts";
import { describeVersions } from "../report/versions.ts";
import { CorePinning } from "../server/core-pinning.ts";
import { GivenServers } from "../server/given-servers.ts";
import { redacted } from "../server/redaction.ts";
import { Servers } from "../server/servers.ts";
import type { ServerUrl } from "./server-url.ts";

/** What a run measured, and where. */
export type Measured = Omit<Report, "notForGating" | "flags" | "gates" | "comparison">;

/** What ends a run early, and what is told how far it is. */
export interface RunControl {
  readonly signal: AbortSignal;
  readonly progress: Progress;
  /** Told after each variant what was measured so far. */
  readonly onPart: (soFar: Measured) => void;
  /** Told again and again which locks are held and waited for. To look at them costs, and is in the figures. */
  readonly onLocks?: (locks: readonly LockSight[]) => void;
}

/**
 * Carries out the plan on servers of its own, or on those that were given. Whatever it started has ended
 * by the end, and whatever it wrote to given servers is gone. Throws an `UnreachableError` when a given
 * server does not answer.
 */
export async function measure(
  plan: Plan,
  urls: readonly ServerUrl[],
  { signal, progress, onPart, onLocks }: RunControl,
): Promise<Measured> {
  const pinning = CorePinning.find();
  const idleMachine = describeMachine(pinning.core);
  const servers = urls.length > 0 ? await GivenServers.reach(urls) : new Servers();
  // With --url, only backends that need no server are started.
  const users = serverUsers(plan.items).filter(
    (one) => urls.length === 0 || serverCountOf(one) === 0,
  );
  await servers.start(users, pinning, (text) => progress.say(text));
  if (servers.note) progress.say(`keys of this run contain ${servers.note.namePrefix}`);
  const seconds = sliceSeconds(plan);
  if (seconds > 0) progress.say(`measuring takes at least ${durationText(seconds)}`);
  const machine = { ...idleMachine, serverPinned: servers.pinned ?? null };
  const strategies = plan.items.flatMap((item) => item.strategies);
  const versions = describeVersions(servers.versions, strategies);
  const startedAt = new Date().toISOString();
  const secrets = urls.map(({ url }) => url);
  const parts: Outcome[] = [];
  const soFar = (complete: boolean): Measured => ({
    ...{ startedAt, machine, versions, complete },
    results: parts.flatMap(({ results }) => results),
    noise: parts.flatMap(({ noise }) => noise),
    cannot: parts.flatMap(({ cannot }) => cannot),
    notMeasured: parts.flatMap(({ notMeasured }) =>
      notMeasured.map((gap) => ({ ...gap, why: redacted(gap.why, secrets) })),
    ),
    ...(servers.note && { givenServers: servers.note }),
    ...(servers.relay && { latency: servers.relay.latency }),
    ...(onLocks && { watched: true }),
  });
  const host = new AgentHost(pinning, servers, onLocks);
  const end = (): void => void host.end({ atOnce: true });
  process.once("exit", end);
  signal.addEventListener("abort", end, { once: true });
  try {
    const [latencyMs] = plan.items.flatMap((item) => item.latencyMs ?? []);
    if (latencyMs !== undefined) await servers.addLatency(latencyMs, pinning);
    for (const item of plan.items) {
      if (signal.aborted) break;
      const options = { host, signal, listener: progress };
      parts.push(await measureVariant(item, effortOf(plan, item), options));
      onPart(soFar(false));
    }
  } finally {
    await host.end({ atOnce: true });
    await stopped(servers, progress);
    process.off("exit", end);
  }
  return soFar(!signal.aborted);
}

/** A server that does not end is worth a line, and not the results. */
async function stopped(servers: Servers, progress: Progress): Promise<void> {
  try {
    await servers.stop();
  } catch (error) {
    progress.say(`could not stop a server: ${String(error)}`);
  }
}
