import type { RandomStream } from "@holdfast/command-line/random-stream";
import { type ClockTraits, HostClock } from "./host-clock.ts";
import { NS_PER_MS } from "./nanoseconds.ts";
import type { Scheduler } from "./scheduler.ts";
import type { Trace } from "./trace.ts";

/** The source of an event loop task. */
export type TaskKind = "timer" | "message";

interface Task {
  readonly kind: TaskKind;
  readonly run: () => void;
}

export interface HostParts {
  readonly scheduler: Scheduler;
  readonly trace: Trace;
  /** The hosts' random stream, for timer jitter and the order of tasks after a pause. */
  readonly random: RandomStream;
}

/** The longest delay between two queued tasks. */
const TASK_NS_MAX = 20_000;

/**
 * A machine with one client or server process. It runs tasks one at a time in order, queues them while it is paused,
 * stalled or suspended, and drops them after a crash.
 */
export class Host {
  readonly name: string;
  readonly clock: HostClock;
  readonly #parts: HostParts;
  #waiting: Task[] = [];
  #isPaused = false;
  #isAsleep = false;
  #isDead = false;
  /** The time until which the event loop is blocked. */
  #busyUntilNs = 0;
  /** The time since which the host has run without interruption. */
  #runningSinceNs = 0;
  #sleepCount = 0;

  constructor(name: string, traits: ClockTraits, parts: HostParts) {
    this.name = name;
    this.#parts = parts;
    this.clock = new HostClock(traits, { ...parts, host: this });
  }

  get isDead(): boolean {
    return this.#isDead;
  }

  /** False while the host is paused, suspended, stalled or crashed. */
  get isRunning(): boolean {
    if (this.#isDead || this.#isPaused || this.#isAsleep) return false;
    return this.#waiting.length === 0 && this.#parts.scheduler.nowNs >= this.#busyUntilNs;
  }

  /** The time for which the host has run without interruption, or 0 if it is not running. */
  get runningForNs(): number {
    return this.isRunning ? this.#parts.scheduler.nowNs - this.#runningSinceNs : 0;
  }

  /** The number of suspends so far. */
  get sleepCount(): number {
    return this.#sleepCount;
  }

  receive(kind: TaskKind, run: () => void): void {
    if (this.#isDead) return;
    if (this.isRunning) run();
    else this.#waiting.push({ kind, run });
  }

  /** Blocks the event loop for this long. Only the running task may call it. */
  stall(durationNs: number): void {
    this.#trace(`stalls for ${durationNs / NS_PER_MS} ms`);
    this.clock.runAhead(durationNs);
    this.#parts.scheduler.onceSettled(() => this.#catchUp());
  }

  pause(): void {
    this.#trace("is paused");
    this.#isPaused = true;
  }

  resume(): void {
    if (!this.#isPaused) return;
    this.#trace("resumes");
    this.#isPaused = false;
    this.#wake();
  }

  sleep(): void {
    this.#trace("is suspended");
    this.#isAsleep = true;
    this.#sleepCount += 1;
    this.clock.suspend();
  }

  wakeUp(): void {
    if (!this.#isAsleep) return;
    this.#trace("wakes up");
    this.#isAsleep = false;
    this.clock.resume();
    this.#wake();
  }

  die(): void {
    this.#trace("crashes");
    this.#isDead = true;
    this.#waiting = [];
    this.clock.clear();
  }

  #trace(what: string): void {
    this.#parts.trace.add(this.name, what);
  }

  /** Holds back all tasks until the scheduler reaches the time to which a stalled task ran ahead. */
  #catchUp(): void {
    const aheadNs = this.clock.catchUp();
    if (aheadNs === 0) return;
    const { scheduler } = this.#parts;
    this.#busyUntilNs = Math.max(this.#busyUntilNs, scheduler.nowNs + aheadNs);
    this.#runningSinceNs = this.#busyUntilNs;
    scheduler.at(this.#busyUntilNs, () => this.#work());
  }

  /** After a pause, Node.js runs either timers or I/O first, depending on the phase in which it stopped. */
  #wake(): void {
    const { scheduler, random } = this.#parts;
    this.#runningSinceNs = scheduler.nowNs;
    if (random.chance(0.5)) {
      const isTimer = ({ kind }: Task): boolean => kind === "timer";
      const timers = this.#waiting.filter(isTimer);
      this.#waiting = [...timers, ...this.#waiting.filter((task) => !isTimer(task))];
    }
    this.#work();
  }

  /** Runs one queued task, and schedules the next. */
  #work(): void {
    if (this.#isDead || this.#isPaused || this.#isAsleep) return;
    const { scheduler, random } = this.#parts;
    if (scheduler.nowNs < this.#busyUntilNs) return;
    const task = this.#waiting.shift();
    if (task === undefined) return;
    this.#runningSinceNs = scheduler.nowNs;
    task.run();
    if (this.#waiting.length > 0) {
      scheduler.after(random.integer(1, TASK_NS_MAX), () => this.#work());
    }
  }
}
