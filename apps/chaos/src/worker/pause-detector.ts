import type { HistoryEvent, Recorder } from "@holdfast/history";

/** A longer interval between ticks may indicate a pause. */
const LATE_MS_MIN = 300;
const TICK_EVERY_MS = 100;
/** A process that used less than this fraction of the interval's CPU time was not being scheduled. */
const CPU_SHARE_MAX = 0.5;
const NS_PER_MS = 1e6;
const US_PER_MS = 1e3;

/**
 * Records a pause when the OS does not schedule this process. On a busy machine this can last for seconds, during which
 * no loss can be signalled. An event loop that is blocked by its own work does not count as paused.
 */
export class PauseDetector implements Disposable {
  readonly #recorder: Recorder;
  readonly #process: string;
  readonly #timer: NodeJS.Timeout;
  #lastNs: number;
  #pausedMs = 0;
  #cpu: NodeJS.CpuUsage = process.cpuUsage();

  constructor(recorder: Recorder, processName: string) {
    this.#recorder = recorder;
    this.#process = processName;
    this.#lastNs = recorder.nowNs();
    this.#timer = setInterval(() => this.#check(), TICK_EVERY_MS).unref();
  }

  /** The total time spent paused so far. */
  get pausedMs(): number {
    return this.#pausedMs;
  }

  [Symbol.dispose](): void {
    clearInterval(this.#timer);
  }

  #check(): void {
    const nowNs = this.#recorder.nowNs();
    const pausedMs = (nowNs - this.#lastNs) / NS_PER_MS;
    const { user, system } = process.cpuUsage(this.#cpu);
    if (pausedMs > LATE_MS_MIN && (user + system) / US_PER_MS < pausedMs * CPU_SHARE_MAX) {
      const detail = "not scheduled by the operating system";
      this.#pausedMs += pausedMs;
      this.#record({ operation: "pause", atNs: this.#lastNs, detail });
      this.#record({ operation: "resume", atNs: nowNs, detail });
    }
    this.#lastNs = nowNs;
    this.#cpu = process.cpuUsage();
  }

  /** Records an event with an explicit timestamp, because a pause is detected only after it has ended. */
  #record(moment: Pick<HistoryEvent, "operation" | "atNs" | "detail">): void {
    // A separate id keeps the end of an injected pause from ending this one.
    const hold = "descheduled";
    const who = { process: this.#process, client: "", hold, name: "", phase: "ok" } as const;
    const event: HistoryEvent = { ...who, ...moment };
    this.#recorder.record(event);
  }
}
