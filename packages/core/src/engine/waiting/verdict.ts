import type { LockError } from "../../api/lock-error.ts";

/**
 * - `held`: the backend has responded, so the lock has another holder or goes to a caller that came first.
 * - `void`: the requests have ended without showing either, so the attempt starts again.
 * - An error: the backend is failing.
 */
export type Verdict = "held" | "void" | LockError;

/**
 * What the requests of one dispatcher show to the single attempts that arrive behind them. Such an attempt sends no request
 * of its own, but must not report a held lock while the backend has not responded (G-20).
 */
export class PendingVerdict {
  readonly promise: Promise<Verdict>;
  settle!: (verdict: Verdict) => void;

  constructor() {
    this.promise = new Promise((resolve) => {
      this.settle = resolve;
    });
  }
}
