import type { LockClient } from "@holdfast/backends/bench/strategy";
import { otherThreadsCpuUs } from "../harness/machine/process-cpu.ts";
import type { Scenario } from "../harness/scenario.ts";
import { type Cycle, cyclesOf, newName } from "./building-blocks/lock-steps.ts";
import { type Round, turnProbe } from "./building-blocks/turn-probe.ts";
import { warmCycleCountOf, warmUpCycles, warmUpFleet } from "./building-blocks/warm-up.ts";

/** At least one in this many cycles is timed. */
const STRIDE_MAX = 64;
/** Timing a cycle takes two clock readings. This interval keeps their cost at about 1% of the total. */
const TIMED_EVERY_US = 15;

/** The limit in the README's example. A limit can cost a timer even if the call never waits. */
const WAIT_MS = 5_000;

/** Measures a call that acquires a free lock with a new name, and releases it. */
export const uncontended: Scenario = {
  id: "uncontended",
  about:
    "acquire and release of a free lock: latency, throughput, CPU, commands (1 and 64 callers)",
  usesServer: true,
  secondsDefault: 0.25,
  roundsDefault: 8,
  warmUpSlices: 20,
  metrics: [
    { id: "p50Us", title: "p50", kind: "us", compared: true },
    { id: "p99Us", title: "p99", kind: "us" },
    { id: "cycleUs", title: "mean\ncycle", kind: "us", compared: true },
    { id: "cyclesPerSecond", title: "cycles/s", kind: "per-second", compared: true },
    { id: "clientCpuUsPerCycle", title: "client\nCPU", kind: "us", compared: true },
    // Part of the client's CPU time. It shows the work of a worker thread or of the thread pool for files.
    { id: "otherThreadsCpuUsPerCycle", title: "… in other\nthreads", kind: "us" },
    { id: "serverCpuUsPerCycle", title: "server\nCPU", kind: "us", compared: true },
    { id: "commandsPerCycle", title: "commands", kind: "count" },
  ],
  variants: [
    { title: "1 caller", params: { callers: 1 }, quick: true },
    // Every service with several instances has several clients, which cannot batch their calls together.
    { title: "64 callers", params: { callers: 64, clients: 4 } },
  ],
  paramsFor: (_strategy, variant) => variant.params,
  work: [cycles, warmUpCycles],
  async open({ params: { callers = 1, clients: clientCount = 1 }, meter, warmUpSeconds, start }) {
    const fleet = await start(1, { autoPipelining: callers > 1, waitMs: WAIT_MS, clientCount });
    const warmCount = await warmUpFleet(fleet, {
      seconds: warmUpSeconds,
      callers,
      cycleCount: warmCycleCountOf(callers),
    });
    /** One in `stride` cycles is timed. The value is derived from the previous turn. */
    let stride = 1;
    const run = async (seconds: number) => {
      const reply = await fleet.at(0).run(cycles, { callers, seconds, stride }, seconds * 1000);
      const cycleUs = reply.elapsedUs / reply.count;
      stride = Math.max(1, Math.min(STRIDE_MAX, Math.round(TIMED_EVERY_US / cycleUs)));
      return reply;
    };
    const sampleOf = ({ sum, latencies, cost }: Round<Awaited<ReturnType<typeof run>>>) => {
      const [count, elapsedUs] = [sum((turn) => turn.count), sum((turn) => turn.elapsedUs)];
      return {
        p50Us: latencies.percentileUs(50),
        p99Us: latencies.percentileUs(99),
        cycleUs: (elapsedUs * callers) / count,
        cyclesPerSecond: (count / elapsedUs) * 1e6,
        clientCpuUsPerCycle: sum((turn) => turn.cpuUs) / count,
        otherThreadsCpuUsPerCycle: sum((turn) => turn.otherThreadsUs) / count,
        serverCpuUsPerCycle: cost?.cpuUs,
        commandsPerCycle: cost?.commands,
      };
    };
    return { ...turnProbe({ meter, run, sampleOf }), details: { warmUpCycles: warmCount } };
  },
};

/**
 * Runs acquire-release cycles for `seconds`, each with a new name. Very short cycles are sampled,
 * because reading the clock would otherwise be a significant part of the result.
 */
async function cycles(
  _first: LockClient,
  { callers, seconds, stride }: Readonly<Record<"callers" | "seconds" | "stride", number>>,
  clients: readonly LockClient[],
) {
  const latenciesUs: number[] = [];
  const calls = cyclesOf(clients, callers);
  const otherThreadsBeforeUs = otherThreadsCpuUs();
  const cpuBefore = process.cpuUsage();
  const beganMs = performance.now();
  const untilMs = beganMs + seconds * 1000;
  const call = async (cycle: Cycle): Promise<number> => {
    for (let count = 1; ; count += stride) {
      const name = newName();
      const startMs = performance.now();
      await cycle(name);
      const endMs = performance.now();
      latenciesUs.push((endMs - startMs) * 1000);
      if (endMs >= untilMs) return count;
      for (let untimed = 1; untimed < stride; untimed += 1) await cycle(newName());
    }
  };
  const counts = await Promise.all(calls.map(call));
  const { user, system } = process.cpuUsage(cpuBefore);
  return {
    count: counts.reduce((sum, count) => sum + count, 0),
    elapsedUs: (performance.now() - beganMs) * 1000,
    cpuUs: user + system,
    otherThreadsUs: otherThreadsCpuUs() - otherThreadsBeforeUs,
    latenciesUs,
  };
}
