import { systemClock } from "@holdfast/core";
import { exitCodeOfSignal } from "../exit-code.ts";
import { NpmShell } from "./npm-shell.ts";
import { reraiseInterruptOnExit } from "./reraise-interrupt.ts";

/** Signals forwarded to the command. SIGKILL and SIGSTOP cannot be caught. */
const RELAYED: readonly NodeJS.Signals[] = [
  ...(["SIGINT", "SIGTERM", "SIGHUP", "SIGQUIT", "SIGUSR1", "SIGUSR2"] as const),
];
/** How long to wait for a signal that has already ended the command. */
const LATE_SIGNAL_MS_MAX = 500;

/**
 * Handles this process's signals. Before the command starts, a signal aborts the wait for the lock.
 * Afterwards, signals are forwarded.
 */
export class SignalRelay implements Disposable {
  readonly #aborter = new AbortController();
  readonly #onSignal = (signal: NodeJS.Signals): void => this.#take(signal);
  readonly #received = new Set<NodeJS.Signals>();
  readonly #npmShell = new NpmShell(() => {
    // If this process received the same signal as the shell, do not count it twice.
    if (this.#received.size === 0) this.#take("SIGTERM");
  });
  #receiver: ((signal: NodeJS.Signals) => void) | undefined;
  #onReceived: ((signal: NodeJS.Signals) => void) | undefined;

  readonly ignoresHangup: boolean;

  constructor({ ignoresHangup = false }: { readonly ignoresHangup?: boolean } = {}) {
    this.ignoresHangup = ignoresHangup;
    for (const signal of RELAYED) process.on(signal, this.#onSignal);
  }

  /** The first signal received, if any. */
  get first(): NodeJS.Signals | undefined {
    return [...this.#received][0];
  }

  /** The distinct signals received, in order of arrival. */
  get received(): ReadonlySet<NodeJS.Signals> {
    return this.#received;
  }

  /** Aborts on the first signal that arrives before `relayTo` is called. */
  get aborted(): AbortSignal {
    return this.#aborter.signal;
  }

  /** Forwards all further signals to `receiver`. */
  relayTo(receiver: (signal: NodeJS.Signals) => void): void {
    this.#receiver = receiver;
  }

  /**
   * If the command's exit code stands for a signal that this process has not received, waits briefly for it. A terminal
   * or a service manager signals both processes, but the command's exit can be reported first.
   */
  async awaitCauseOf(exitCode: number): Promise<void> {
    const cause = RELAYED.find((signal) => exitCodeOfSignal(signal) === exitCode);
    if (cause === undefined || this.#received.has(cause)) return;
    await new Promise<void>((resolve) => {
      const timer = systemClock.setTimer(LATE_SIGNAL_MS_MAX, resolve);
      this.#onReceived = (signal) => {
        if (signal !== cause) return;
        timer.cancel();
        resolve();
      };
    });
  }

  #take(signal: NodeJS.Signals): void {
    if (signal === "SIGHUP" && this.ignoresHangup) {
      // The same hangup ends npm's shell, which must not be mistaken for a request to stop.
      this.#npmShell[Symbol.dispose]();
      return;
    }
    if (signal === "SIGINT" && !this.#received.has(signal)) reraiseInterruptOnExit();
    this.#received.add(signal);
    this.#onReceived?.(signal);
    if (this.#receiver !== undefined) {
      this.#receiver(signal);
      return;
    }
    this.#aborter.abort();
  }

  [Symbol.dispose](): void {
    this.#npmShell[Symbol.dispose]();
    for (const signal of RELAYED) process.off(signal, this.#onSignal);
  }
}
