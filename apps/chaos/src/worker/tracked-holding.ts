import type { Entry, Recorder } from "@holdfast/history";
import type { Holding, Kind } from "../subject.ts";

/** The fields that identify an acquisition in the history. */
export type HoldIds = Pick<Entry, "process" | "client" | "hold" | "name">;

const NS_PER_MS = 1e6;
/** Smaller changes of the deadline are measurement jitter rather than renewals. */
const MOVED_NS_MIN = 2 * NS_PER_MS;

/** Records the grant, renewals, loss and release of one lock in the history. */
export class TrackedHolding {
  readonly holding: Holding;
  readonly ids: HoldIds;
  /** The kind that was requested. */
  kind: Kind = {};
  readonly #recorder: Recorder;
  #validUntilNs: number | undefined;
  #state: "held" | "lost" | "releasing" = "held";
  #isLossUnsignalled = false;

  /** Records the grant. The validity is read before any other member of `holding`. */
  constructor(holding: Holding, ids: HoldIds, recorder: Recorder) {
    this.holding = holding;
    this.ids = ids;
    this.#recorder = recorder;
    this.#validUntilNs = this.#deadlineNs();
    const { token } = holding;
    recorder.record({
      ...ids,
      operation: "acquire",
      phase: "ok",
      ...(token === undefined ? {} : { token: String(token) }),
      ...(this.#validUntilNs === undefined ? {} : { validUntilNs: this.#validUntilNs }),
    });
    holding.onLost?.((why) => this.#lost(why));
    holding.onRenewed?.(() => this.#check());
  }

  get token(): string | undefined {
    const { token } = this.holding;
    return token === undefined ? undefined : String(token);
  }

  /** True once the lock is lost or its release has started. */
  get isOver(): boolean {
    return this.#state !== "held";
  }

  /** Returns whether the holder may write now, and records a loss if it may not. */
  mayWrite(): boolean {
    if (this.isOver) return false;
    this.#check();
    if (!this.isOver && this.holding.isValid?.() !== false) return true;
    this.#isLossUnsignalled = !this.isOver && this.holding.onLost !== undefined;
    this.#lost("detected by a validity check");
    return false;
  }

  /** Records the renewals or the loss that the library reports without an event loop. Returns whether it is valid. */
  checkWhileBlocked(): boolean {
    this.#check();
    return !this.isOver && this.holding.isValid?.() !== false;
  }

  /** True if a validity check found the loss before the library's loss signal fired, which is a violation. */
  get isLossUnsignalled(): boolean {
    return this.#isLossUnsignalled;
  }

  /** Records a loss and returns true if the lease would expire during a suspend of `ms` that starts now. */
  expiresDuringSuspend(ms: number): boolean {
    this.hasSlept = true;
    if (this.isOver || this.holding.validForMs === undefined) return false;
    this.#check();
    if (this.holding.validForMs() > ms) return false;
    this.#lost("expired during a suspend");
    return true;
  }

  /** Records the start of the release. Returns false if it has already started. */
  releasing(): boolean {
    if (this.#state === "releasing") return false;
    this.#wasLost = this.#state === "lost";
    this.#state = "releasing";
    this.#recorder.record({ ...this.ids, operation: "release", phase: "invoke" });
    return true;
  }

  /** Records the outcome of the release. It is unknown for a lost lease, whose result describes an earlier release. */
  released(outcome: "ok" | "fail" | "unknown", detail?: string): void {
    this.#recorder.record({
      ...this.ids,
      operation: "release",
      phase: this.#wasLost ? "unknown" : outcome,
      ...(detail === undefined ? {} : { detail }),
    });
  }

  #wasLost = false;
  hasSlept = false;

  /** Records a renewal if the library has extended the deadline. */
  #check(): void {
    if (this.isOver) return;
    const validUntilNs = this.#deadlineNs();
    if (validUntilNs === undefined || this.#validUntilNs === undefined || this.isOver) return;
    if (validUntilNs - this.#validUntilNs < MOVED_NS_MIN) return;
    // An expired lease reports 0 ms, which would look like a deadline that keeps advancing.
    if (this.holding.validForMs?.() === 0) return;
    this.#validUntilNs = validUntilNs;
    this.#recorder.record({ ...this.ids, operation: "renew", phase: "invoke" });
    this.#recorder.record({ ...this.ids, operation: "renew", phase: "ok", validUntilNs });
  }

  /** Reads the clock before the validity, so that the deadline is never overestimated. */
  #deadlineNs(): number | undefined {
    if (this.holding.validForMs === undefined) return undefined;
    const nowNs = this.#recorder.nowNs();
    return nowNs + Math.floor(this.holding.validForMs() * NS_PER_MS);
  }

  #lost(detail: string): void {
    if (this.isOver) return;
    this.#state = "lost";
    this.#recorder.record({ ...this.ids, operation: "lost", phase: "ok", detail });
  }
}
