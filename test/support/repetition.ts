import type { RunnerTestCase } from "vitest";
import { PauseMeter } from "./pause-meter.ts";
import type { PausedTry } from "./run-summary.ts";

const REPEAT_COUNT_MAX = 2;
/** Leases in tests last about two seconds, and some time limits are shorter, so such a pause can fail a correct test. */
const PAUSE_MS_MIN = 500;
/** The reports of guarantees that hold during a pause too: from the history checkers, and from the conformance suite. */
const VIOLATIONS = [
  /^(?:exclusion|fencing-order|fenced-resource|ownership|linearizability)(?: of .*)?: /m,
  /^the fencing token did not rise/m,
  // Not anchored, because the error of a child process is quoted with a prefix.
  /\bthe lock has too many holders: /,
];

/** Decides whether a failed test runs again. A lease is right to expire in a pause, so such a try proves nothing. */
export class Repetition {
  readonly #test: RunnerTestCase;
  #meter: PauseMeter | undefined;
  /** The longest pause of the last try. */
  #pauseMs = 0;
  /** Vitest keeps the errors of all tries in one list. */
  #earlierErrorCount = 0;

  constructor(test: RunnerTestCase) {
    this.#test = test;
    test.retry = { count: REPEAT_COUNT_MAX, condition: () => this.#shouldRepeat() };
  }

  /** A try includes the test's `beforeEach` and `afterEach` hooks. */
  startTry(): void {
    this.#meter = new PauseMeter();
    this.#earlierErrorCount = this.#test.result?.errors?.length ?? 0;
  }

  endTry(): void {
    this.#pauseMs = this.#meter?.stop() ?? 0;
  }

  #shouldRepeat(): boolean {
    const { result, meta } = this.#test;
    const pauseMs = this.#pauseMs;
    const errors = (result?.errors ?? []).slice(this.#earlierErrorCount);
    const messages = errors.map(({ message = "" }) => message);
    if (pauseMs < PAUSE_MS_MIN || messages.some(isViolation)) return false;
    const pausedTry: PausedTry = { pauseMs, error: messages[0] ?? "" };
    meta.pausedTries = [...(meta.pausedTries ?? []), pausedTry];
    return true;
  }
}

function isViolation(message: string): boolean {
  return VIOLATIONS.some((pattern) => pattern.test(message));
}
