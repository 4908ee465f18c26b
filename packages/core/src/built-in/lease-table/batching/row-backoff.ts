import type { Timer } from "../../../time/clock.ts";
import type { TableSettings } from "../options.ts";

const FIRST_DELAY_MS = 50;
const DELAY_GROWTH = 4;
const DELAY_MS_MAX = 1_000;
/** A request fails once its delays add up to this, or to `commandTimeoutMs` if that is shorter. */
const TOTAL_DELAY_MS_MAX = 2_000;

/** Rejects a request that had no effect because its row is throttled or contended. */
export class BusyRow {
  readonly error: unknown;

  constructor(error: unknown) {
    this.error = error;
  }
}

interface Pause {
  readonly delayMs: number;
  readonly ended: Promise<void>;
  readonly timer: Timer;
  readonly end: () => void;
}

/**
 * Repeats the requests for a busy row after a delay, during which the batcher serves other rows. Requests for one row
 * share a delay, so that they share the next statement.
 */
export class RowBackoff {
  readonly #settings: TableSettings;
  readonly #pauses = new Map<string, Pause>();

  constructor(settings: TableSettings) {
    this.#settings = settings;
  }

  async run<Result>(
    name: string,
    send: () => Promise<Result>,
    failsIfBusy = false,
  ): Promise<Result> {
    let leftMs = failsIfBusy ? 0 : Math.min(this.#settings.commandTimeoutMs, TOTAL_DELAY_MS_MAX);
    for (let failureCount = 0; ; failureCount += 1) {
      try {
        return await send();
      } catch (error) {
        if (!(error instanceof BusyRow)) throw error;
        if (leftMs <= 0) throw error.error;
      }
      const pause = this.#pauses.get(name) ?? this.#pause(name, failureCount);
      leftMs -= pause.delayMs;
      await pause.ended;
    }
  }

  /** Ends all delays. The closed batcher then rejects their requests. */
  close(): void {
    for (const { timer, end } of this.#pauses.values()) {
      timer.cancel();
      end();
    }
  }

  #pause(name: string, failureCount: number): Pause {
    const { clock, random } = this.#settings;
    const longestMs = Math.min(FIRST_DELAY_MS * DELAY_GROWTH ** failureCount, DELAY_MS_MAX);
    const delayMs = Math.ceil((longestMs * (1 + random.fraction())) / 2);
    let end = (): void => undefined;
    const ended = new Promise<void>((resolve) => {
      end = () => {
        this.#pauses.delete(name);
        resolve();
      };
    });
    const pause = { delayMs, ended, end, timer: clock.setTimer(delayMs, end) };
    this.#pauses.set(name, pause);
    return pause;
  }
}
