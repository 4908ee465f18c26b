import { systemClock } from "@holdfast/core";
import { withoutAsyncContext } from "@holdfast/core/provider";
import { hasFakeTimers } from "./fake-timers.ts";

/** The shortest interval between two reports. */
const REPORT_MS_MIN = 100;

/**
 * In Node.js, an unreferenced immediate runs whenever the loop wakes up, and does not wake it. In Bun, a chain of
 * immediates keeps a core busy, so other runtimes check only the iteration that follows `start`.
 */
const WATCHES_EVERY_ITERATION = !("bun" in process.versions || "deno" in process.versions);

interface WatchOwner {
  isNeeded(): boolean;
  onRunning(nowMs: number): void;
}

/**
 * Reports that the main thread's event loop runs. Core's renewals show that too, but they start from a timer, and no
 * timer fires between a block in an I/O callback and a second block after `setImmediate`.
 */
export class LoopWatch {
  readonly #owner: WatchOwner;
  #isPending = false;
  #reportedAtMs = Number.NEGATIVE_INFINITY;

  constructor(owner: WatchOwner) {
    this.#owner = owner;
  }

  /** Watches for as long as the owner needs it. */
  start(): void {
    if (this.#isPending || hasFakeTimers()) return;
    this.#isPending = true;
    // biome-ignore lint/style/noRestrictedGlobals: this observes the real event loop, and the thread accepts no other clock
    withoutAsyncContext(() => setImmediate(() => this.#onIteration()).unref());
  }

  #onIteration(): void {
    this.#isPending = false;
    if (!this.#owner.isNeeded()) return;
    if (WATCHES_EVERY_ITERATION) this.start();
    const nowMs = systemClock.monotonicMs();
    // The clock goes backwards when fake timers are removed.
    if (Math.abs(nowMs - this.#reportedAtMs) < REPORT_MS_MIN) return;
    this.#reportedAtMs = nowMs;
    this.#owner.onRunning(nowMs);
  }
}
