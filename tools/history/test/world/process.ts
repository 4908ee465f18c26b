import type { World } from "./world.ts";

/** The shortest delay. Without it, a timer that fires early by a rounding error could be rescheduled forever. */
const TIMER_MS_MIN = 0.001;

const WALL_ERROR_MS = 40;

/** A process with its own clocks, which can be paused and killed. */
export class Process {
  readonly world: World;
  readonly name: string;
  /** The speed of this process's clocks, relative to real time. */
  readonly #rate: number;
  #wallOffsetMs: number;
  #isAlive = true;
  #isPaused = false;
  #backlog: (() => void)[] = [];

  constructor(world: World, name: string, rate: number) {
    this.world = world;
    this.name = name;
    this.#rate = rate;
    this.#wallOffsetMs = world.between(-WALL_ERROR_MS, WALL_ERROR_MS);
  }

  monotonicMs(): number {
    return this.world.nowMs * this.#rate;
  }

  wallMs(): number {
    return 1e9 + this.monotonicMs() + this.#wallOffsetMs;
  }

  /** Converts a time on this process's monotonic clock to real nanoseconds. */
  trueNs(monotonicMs: number): number {
    return Math.round((monotonicMs / this.#rate) * 1e6);
  }

  /** Runs the callback after a delay on this process's clock. A pause postpones the callback. */
  after(delayMs: number, callback: () => void): void {
    const { world } = this;
    world.at(world.nowMs + Math.max(TIMER_MS_MIN, delayMs) / this.#rate, () => this.run(callback));
  }

  sleep(delayMs: number): Promise<void> {
    return new Promise((resolve) => this.after(delayMs, resolve));
  }

  /** Runs a callback, unless the process is paused or has crashed. */
  run(callback: () => void): void {
    if (!this.#isAlive) return;
    if (this.#isPaused) this.#backlog.push(callback);
    else callback();
  }

  pause(): void {
    this.#isPaused = true;
  }

  resume(): void {
    this.#isPaused = false;
    const backlog = this.#backlog;
    this.#backlog = [];
    // Each callback is a separate task, so its microtasks finish before the next starts, as in an event loop.
    for (const callback of backlog) this.world.at(this.world.nowMs, () => this.run(callback));
  }

  crash(): void {
    this.#isAlive = false;
  }

  jump(byMs: number): void {
    this.#wallOffsetMs += byMs;
  }
}
