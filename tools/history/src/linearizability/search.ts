import { PendingList } from "./pending-list.ts";
import type { Step } from "./step.ts";

/** Whether the steps of one lock have a valid sequential order. */
export type Verdict =
  | { readonly result: "linearizable" }
  /** The search reached its step limit. */
  | { readonly result: "unknown" }
  /** One of `next` had to follow `last` (undefined at the start), but none was possible. */
  | {
      readonly result: "impossible";
      readonly last: Step | undefined;
      readonly next: readonly Step[];
    };

/** The state of the lock after some of the steps. */
interface State {
  /** Index of the step that led here; −1 at the beginning. */
  readonly last: number;
  /** The largest index among the steps taken. */
  readonly furthest: number;
  /** Index of the latest acquire or renewal of the current holder; −1 when the lock is free. */
  readonly proof: number;
  readonly token: bigint;
  /** The earliest time at which the last step can have taken effect. */
  readonly nowNs: number;
}

interface Frame extends State {
  /** Indexes of the steps whose timing allows them to be next, most likely first. */
  readonly candidates: readonly number[];
  /** The time by which one of the candidates must have taken effect. */
  readonly latestNs: number;
  tried: number;
}

const BEGINNING: State = {
  last: -1,
  furthest: -1,
  proof: -1,
  token: -1n,
  nowNs: Number.NEGATIVE_INFINITY,
};

/**
 * Searches for a linearization of a fenced lock. It uses the algorithm of Wing and Gong (Testing and verifying
 * concurrent objects, 1993) with Lowe's cache of failed states (Testing for linearizability, 2017).
 *
 * An acquire requires a free lock and a token above all earlier tokens. A renewal or release requires that its own hold
 * has the lock. The lock expires at `freeFromNs`. Every step takes effect as early as possible, which excludes no valid
 * order.
 *
 * `steps` must be sorted by invocation time. The result is `unknown` after `stepsMax` attempts.
 */
export function searchLinearization(steps: readonly Step[], stepsMax: number): Verdict {
  return new Search(steps).run(stepsMax);
}

class Search {
  readonly #steps: readonly Step[];
  readonly #pending: PendingList;
  readonly #path: Frame[] = [];
  /** For each state, the earliest time at which it is known to fail. */
  readonly #failed = new Map<string, number>();
  #deepest: Frame | undefined;
  #deepestLength = -1;

  constructor(steps: readonly Step[]) {
    this.#steps = steps;
    this.#pending = new PendingList(steps.length);
  }

  run(stepsMax: number): Verdict {
    this.#path.push(this.#frame(BEGINNING));
    for (let count = 0; count < stepsMax;) {
      if (this.#path.length > this.#steps.length) return { result: "linearizable" };
      const frame = this.#path.at(-1);
      if (frame === undefined) return this.#impossible();
      const next = this.#nextOf(frame);
      if (next === undefined) this.#backtrack(frame);
      else this.#path.push(next);
      count += next === undefined ? 0 : 1;
    }
    return { result: "unknown" };
  }

  /** Applies the next candidate operation that the model allows, skipping states that have already failed. */
  #nextOf(frame: Frame): Frame | undefined {
    while (frame.tried < frame.candidates.length) {
      const index = frame.candidates[frame.tried] as number;
      frame.tried += 1;
      const state = this.#after(frame, index);
      if (state === undefined) continue;
      this.#pending.remove(index);
      if (!this.#isKnownToFail(state)) return this.#frame(state);
      this.#pending.restore(index);
    }
    return undefined;
  }

  #isKnownToFail(state: State): boolean {
    if (this.#failed.size === 0) return false;
    const failedNs = this.#failed.get(this.#key(state));
    return failedNs !== undefined && state.nowNs >= failedNs;
  }

  #backtrack(frame: Frame): void {
    if (this.#path.length > this.#deepestLength) {
      this.#deepest = frame;
      this.#deepestLength = this.#path.length;
    }
    this.#path.pop();
    this.#failed.set(this.#key(frame), frame.nowNs);
    if (frame.last >= 0) this.#pending.restore(frame.last);
  }

  /** Returns the state after one more step, or undefined if the lock does not allow that step. */
  #after(frame: Frame, index: number): State | undefined {
    const step = this.#step(index);
    const proof = frame.proof < 0 ? undefined : this.#step(frame.proof);
    const furthest = Math.max(frame.furthest, index);
    let nowNs = Math.max(frame.nowNs, step.invokeNs);
    if (step.kind !== "acquire") {
      if (proof?.hold !== step.hold || nowNs > frame.latestNs) return undefined;
      return { ...frame, last: index, furthest, proof: step.kind === "renew" ? index : -1, nowNs };
    }
    if (proof !== undefined) nowNs = Math.max(nowNs, proof.freeFromNs);
    const token = step.token ?? frame.token;
    if (nowNs > frame.latestNs || (step.token !== undefined && token <= frame.token)) {
      return undefined;
    }
    return { last: index, furthest, proof: index, token, nowNs };
  }

  /** A step is a candidate if it began before every other pending step had completed. */
  #frame(state: State): Frame {
    let latestNs = Number.POSITIVE_INFINITY;
    const began: number[] = [];
    const pending = this.#pending;
    for (let index = pending.first(); index < this.#steps.length; index = pending.next(index)) {
      const { invokeNs, returnNs } = this.#step(index);
      if (invokeNs > latestNs) break;
      began.push(index);
      if (returnNs < latestNs) latestNs = returnNs;
    }
    const candidates = began.filter((index) => this.#step(index).invokeNs <= latestNs);
    return { ...state, candidates: this.#likeliestFirst(candidates), latestNs, tried: 0 };
  }

  /**
   * Orders the holder's own steps before acquires. Of the acquires with tokens, only the lowest token is kept, because
   * any other would make that acquire impossible later.
   */
  #likeliestFirst(candidates: readonly number[]): readonly number[] {
    if (candidates.length < 2) return candidates;
    const acquires = candidates.filter((index) => this.#step(index).kind === "acquire");
    let smallest: number | undefined;
    for (const index of acquires) {
      const { token } = this.#step(index);
      if (token === undefined) continue;
      const least = smallest === undefined ? undefined : this.#step(smallest).token;
      if (least === undefined || token < least) smallest = index;
    }
    return [
      ...candidates.filter((index) => this.#step(index).kind !== "acquire"),
      ...(smallest === undefined ? [] : [smallest]),
      ...acquires.filter((index) => this.#step(index).token === undefined),
    ];
  }

  /** Identifies a state by the steps taken and the current holder's step, which also determine the highest token. */
  #key({ furthest, proof }: State): string {
    const skipped: number[] = [];
    const pending = this.#pending;
    for (let index = pending.first(); index < furthest; index = pending.next(index)) {
      skipped.push(index);
    }
    return `${furthest} ${proof} ${skipped.join(",")}`;
  }

  #step(index: number): Step {
    return this.#steps[index] as Step;
  }

  #impossible(): Verdict {
    const { last = -1, candidates = [] } = this.#deepest ?? {};
    const next = candidates.map((index) => this.#step(index));
    return { result: "impossible", last: this.#steps[last], next };
  }
}
