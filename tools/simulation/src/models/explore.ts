import { type StateBuffer, StateSet, stateBuffer } from "./state-set.ts";

/** The model's variables, each from 0 to 15. */
export type State = Uint8Array;

/** A possible transition. */
export interface Action {
  /** Applies the transition. Returns false, leaving the state unchanged, if it is not enabled. */
  apply(state: State): boolean;
  /** Describes the transition for a counterexample. */
  describe(step: Step): string;
}

export interface Step {
  readonly before: State;
  /** The state before normalization. */
  readonly after: State;
  readonly names: Names;
}

/** Display names by index. Normalization permutes them together with the state. */
export interface Names {
  readonly clients: string[];
  readonly members: string[];
}

/** A finite state machine to explore exhaustively. */
export interface Model {
  readonly fieldCount: number;
  readonly actions: readonly Action[];
  /** Turns a zeroed state into the initial state. */
  start(state: State): void;
  /** Returns the names for the initial state. */
  names(): Names;
  /** Maps equivalent states to one canonical state, and permutes `names` to match. */
  normalize(state: State, names?: Names): void;
  /** Returns the invariant that the state violates, if any. */
  violation(state: State): string | undefined;
}

/** A shortest path to a state that violates an invariant. */
export interface Counterexample {
  readonly invariant: string;
  readonly steps: readonly string[];
}

export interface Exploration {
  /** The number of distinct states visited. Without a counterexample, these are all reachable states. */
  readonly stateCount: number;
  readonly transitionCount: number;
  /** The number of steps from the initial state to the furthest state. */
  readonly depth: number;
  readonly counterexample: Counterexample | undefined;
}

/**
 * Visits every reachable state breadth first, so the first counterexample is a shortest one. The result is
 * deterministic. Throws a `RangeError` if there are more than `statesMax` states.
 */
export function explore(model: Model, statesMax: number): Exploration {
  return new Explorer(model, statesMax).run();
}

class Explorer {
  readonly #model: Model;
  readonly #seen: StateSet;
  readonly #parents: Uint32Array;
  readonly #next: StateBuffer;
  #transitionCount = 0;
  #broken: { readonly number: number; readonly invariant: string } | undefined;

  constructor(model: Model, statesMax: number) {
    this.#model = model;
    this.#seen = new StateSet(model.fieldCount, statesMax);
    this.#parents = new Uint32Array(statesMax);
    this.#next = stateBuffer(model.fieldCount);
  }

  run(): Exploration {
    const { actions, fieldCount } = this.#model;
    const current = stateBuffer(fieldCount);
    const next = this.#next;
    this.#model.start(next.fields);
    this.#visit(0);
    let depth = 0;
    let layerEnd = this.#seen.size;
    for (let number = 0; number < this.#seen.size && this.#broken === undefined; number += 1) {
      if (number === layerEnd) {
        depth += 1;
        layerEnd = this.#seen.size;
      }
      this.#seen.read(number, current);
      next.words.set(current.words);
      for (const action of actions) {
        if (!action.apply(next.fields)) continue;
        this.#transitionCount += 1;
        this.#visit(number);
        if (this.#broken !== undefined) break;
        next.words.set(current.words);
      }
    }
    return {
      stateCount: this.#seen.size,
      transitionCount: this.#transitionCount,
      depth: this.#broken === undefined ? depth : depth + 1,
      counterexample: this.#counterexample(),
    };
  }

  #visit(parent: number): void {
    const state = this.#next.fields;
    this.#model.normalize(state);
    const number = this.#seen.add(this.#next);
    if (number < 0) return;
    this.#parents[number] = parent;
    const invariant = this.#model.violation(state);
    if (invariant !== undefined) this.#broken = { number, invariant };
  }

  #counterexample(): Counterexample | undefined {
    if (this.#broken === undefined) return undefined;
    const { number, invariant } = this.#broken;
    const path = [number];
    for (let at = number; at !== 0; ) {
      at = this.#parents[at] as number;
      path.push(at);
    }
    return { invariant, steps: this.#replay(path.toReversed()) };
  }

  /** Replays the path with the same normalization, and describes each step with stable names. */
  #replay(path: readonly number[]): readonly string[] {
    const { actions, fieldCount } = this.#model;
    const names = this.#model.names();
    const before = stateBuffer(fieldCount);
    const after = stateBuffer(fieldCount);
    const wanted = stateBuffer(fieldCount);
    this.#model.start(before.fields);
    this.#model.normalize(before.fields, names);
    return path.slice(1).map((number) => {
      this.#seen.read(number, wanted);
      const action = actions.find((candidate) => {
        after.words.set(before.words);
        if (!candidate.apply(after.fields)) return false;
        this.#model.normalize(after.fields);
        return after.words.every((word, index) => word === wanted.words[index]);
      });
      if (action === undefined) throw new Error("a step of the counterexample cannot be repeated");
      after.words.set(before.words);
      action.apply(after.fields);
      const description = action.describe({ before: before.fields, after: after.fields, names });
      this.#model.normalize(after.fields, names);
      before.words.set(after.words);
      return description;
    });
  }
}
