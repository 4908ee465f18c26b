import { setTimeout as sleep } from "node:timers/promises";
import type { Fault, Scene } from "@holdfast/backends/chaos/fault";
import { RandomStream } from "@holdfast/command-line/random-stream";
import type { Recorder } from "@holdfast/history";

export interface InjectedFault {
  readonly id: string;
  readonly startMs: number;
  readonly endMs: number;
  readonly note: string;
}

type Side = NonNullable<Fault["side"]>;

interface FaultInjectorOptions {
  readonly seed: number;
  readonly faults: readonly Fault[];
  readonly scene: Omit<Scene, "random" | "note" | "sleep">;
  readonly recorder: Recorder;
}

/** The mean pause between two faults on one side. Actual pauses vary by 50% in either direction. */
const PAUSES_MS: Readonly<Record<Side, number>> = { backend: 800, fleet: 2_000 };
const NS_PER_MS = 1e6;

/**
 * Injects faults in an order determined by the seed. Each side (backend and workers) has one active fault at a time,
 * and all faults of a side are equally frequent.
 */
export class FaultInjector {
  readonly injected: InjectedFault[] = [];
  /** The ids of the active faults. */
  readonly activeFaults: Set<string> = new Set();
  readonly #options: FaultInjectorOptions;
  readonly #random: RandomStream;
  /** Aborts when an injection fails, so that the other active fault heals early. */
  readonly #failed = new AbortController();
  readonly #signal: AbortSignal;
  readonly #remaining = new Map<Side, Fault[]>();
  #count = 0;

  constructor(options: FaultInjectorOptions) {
    this.#options = options;
    this.#random = new RandomStream(options.seed, "storm");
    this.#signal = AbortSignal.any([options.scene.signal, this.#failed.signal]);
  }

  /** Injects faults for about `ms` milliseconds, and settles once all have healed. Rejects if an injection fails. */
  async run(ms: number): Promise<void> {
    const untilMs = performance.now() + ms;
    const sides = [this.#runSide("backend", untilMs), this.#runSide("fleet", untilMs)];
    try {
      await Promise.all(sides);
    } catch (error) {
      this.#failed.abort();
      await Promise.allSettled(sides);
      throw error;
    }
  }

  async #runSide(side: Side, untilMs: number): Promise<void> {
    for (;;) {
      await this.#sleep(PAUSES_MS[side] * this.#random.between(0.5, 1.5));
      const fault = this.#draw(side);
      if (fault === undefined || this.#signal.aborted || performance.now() >= untilMs) return;
      await this.#inject(fault);
    }
  }

  /** Draws without replacement, so that every fault occurs once before any repeats. */
  #draw(side: Side): Fault | undefined {
    const kinds = this.#options.faults.filter((fault) => (fault.side ?? "backend") === side);
    const remaining = this.#remaining.get(side) ?? [];
    if (remaining.length === 0) remaining.push(...this.#random.shuffled(kinds));
    this.#remaining.set(side, remaining);
    return remaining.pop();
  }

  async #inject(fault: Fault): Promise<void> {
    const { seed, scene, recorder } = this.#options;
    this.#count += 1;
    const hold = `f${this.#count}`;
    const notes: string[] = [];
    const random = new RandomStream(seed, `${hold} ${fault.id}`);
    const what = { process: "chaos", client: "", hold, name: "", phase: "ok" } as const;
    const startMs = recorder.nowNs() / NS_PER_MS;
    recorder.record({ ...what, operation: "fault", detail: fault.id });
    this.activeFaults.add(fault.id);
    try {
      await fault.inflict({
        ...scene,
        signal: this.#signal,
        random,
        sleep: (ms) => this.#sleep(ms),
        note: (text) => void notes.push(text),
      });
    } catch (error) {
      throw new Error(`${fault.id} could not be injected: ${String(error)}`, { cause: error });
    } finally {
      this.activeFaults.delete(fault.id);
      const note = notes.join(", ");
      recorder.record({ ...what, operation: "heal", ...(note === "" ? {} : { detail: note }) });
      const endMs = recorder.nowNs() / NS_PER_MS;
      this.injected.push({ id: fault.id, startMs, endMs, note });
    }
  }

  async #sleep(ms: number): Promise<void> {
    // An aborted run ends the sleep early without an error.
    await sleep(ms, undefined, { signal: this.#signal }).catch(() => undefined);
  }
}
