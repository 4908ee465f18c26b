import { type ChildProcess, fork } from "node:child_process";
import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import type { BackendFixture, Deployment } from "@holdfast/backends";
import { abridged } from "../abridged.ts";
import { messageOf } from "../message-of.ts";
import { UnavailableError } from "../unavailable-error.ts";
import type { SoakCommand, SoakEvent, SoakMeasurements, SoakTask } from "./message.ts";
import { slopeOf } from "./slope.ts";
import type { SoakResult } from "./soak-result.ts";

const WORKER_FILE: string = fileURLToPath(new URL("worker/soak-worker.js", import.meta.url));
const WORKER_FLAGS: readonly string[] = [
  "--expose-gc",
  "--unhandled-rejections=strict",
  // v8.queryObjects(), which finds timers and sockets in the heap, is experimental.
  "--disable-warning=ExperimentalWarning",
];
const POLL_EVERY_MS = 100;

/** A process without open handles exits within this time. */
const EXIT_MS_MAX = 5_000;

export interface SoakOptions extends Omit<SoakTask, "backend" | "url"> {
  readonly fixture: BackendFixture;
  readonly signal?: AbortSignal;
  readonly onProgress?: (cycles: number) => void;
  /** The entry point of the process under test. Tests substitute a program that leaks. */
  readonly workerFile?: string;
}

/**
 * Starts servers, runs the cycles in a child process, and reports memory growth and leftovers. Aborting `signal` ends
 * the run early with partial results.
 */
export async function soak(options: SoakOptions): Promise<SoakResult> {
  await using servers = await serversOf(options);
  // A separate process group keeps Ctrl-C from reaching the child, so that this process can stop it cleanly.
  const forkOptions = { execArgv: [...WORKER_FLAGS], detached: true };
  const child = fork(options.workerFile ?? WORKER_FILE, forkOptions);
  try {
    const measurements = await measure(child, servers, options);
    // Check the servers while the child is running, because its exit would close any leaked connections.
    const onServers = await serverLeftovers(servers, options.settleMsMax);
    const leftovers = [...measurements.leftovers, ...onServers, ...(await requestExit(child))];
    return {
      kind: "holdfast-soak",
      backend: options.fixture.id,
      callers: options.callerCount,
      node: process.version,
      isInterrupted: options.signal?.aborted === true,
      ...measurements,
      slope: slopeOf(measurements.samples),
      leftovers,
    };
  } finally {
    child.kill("SIGKILL");
  }
}

async function serversOf({ fixture }: SoakOptions): Promise<Deployment> {
  try {
    return await fixture.start({ purpose: "soak" });
  } catch (error) {
    throw new UnavailableError(messageOf(error), { cause: error });
  }
}

async function measure(
  child: ChildProcess,
  { url }: Deployment,
  { signal, onProgress, fixture, workerFile: _, ...task }: SoakOptions,
): Promise<SoakMeasurements> {
  const send = (command: SoakCommand): void => {
    // A failed send is ignored, because the exit handler reports a child that has exited.
    if (child.connected) child.send(command, () => {});
  };
  const stop = (): void => send({ kind: "stop" });
  signal?.addEventListener("abort", stop);
  try {
    return await new Promise<SoakMeasurements>((resolve, reject) => {
      child.once("error", reject);
      child.once("exit", (code, by) =>
        reject(new Error(`the process under test exited: ${by ?? code}`)),
      );
      child.on("message", (message) => {
        const event = message as SoakEvent;
        if (event.kind === "progress") onProgress?.(event.cycles);
        if (event.kind === "closed") resolve(event.measurements);
        if (event.kind === "failed") reject(new Error(event.why));
      });
      send({ kind: "begin", task: { ...task, backend: fixture.id, url } });
      if (signal?.aborted === true) stop();
    });
  } finally {
    signal?.removeEventListener("abort", stop);
    child.removeAllListeners();
  }
}

/** Polls the servers until they have no leftovers, and returns any that remain after `settleMsMax`. */
async function serverLeftovers(
  servers: Deployment,
  settleMsMax: number,
): Promise<readonly string[]> {
  const startedAtMs = performance.now();
  for (;;) {
    const found = (await servers.leftovers?.()) ?? [];
    if (found.length === 0) return [];
    if (performance.now() - startedAtMs > settleMsMax) return abridged(found);
    await sleep(POLL_EVERY_MS);
  }
}

/** Asks the child to exit, and reports a leftover if it does not. */
async function requestExit(child: ChildProcess): Promise<readonly string[]> {
  const gone = once(child, "exit", { signal: AbortSignal.timeout(EXIT_MS_MAX) });
  child.send({ kind: "exit" } satisfies SoakCommand);
  return await gone.then(
    () => [],
    () => ["process: did not exit after close()"],
  );
}
