import type { ShareOptions } from "../../../packages/core/dist/index.js";
import * as fc from "../../../tools/toolchain/fast-check.ts";
import type { Factory } from "../subject.ts";

const NESTABLE = ["using", "tryUsing", "usingAll", "once", "lead"] as const;
const METHODS = [...NESTABLE, "acquire", "tryAcquire", "acquireAll", "within"] as const;

export const NAMES = ["a", "b"] as const;
const CLIENT_COUNT = 3;
const STEP_COUNT_MAX = 30;

/** One call of the public API. It holds its lock until a `finish` step selects it. */
export interface Request {
  readonly method: (typeof METHODS)[number];
  /** Only `usingAll` and `acquireAll` use more than the first name. */
  readonly names: readonly string[];
  readonly mode: ShareOptions;
  readonly reentrant: boolean;
  readonly waitMs: number | undefined;
  readonly hasSignal: boolean;
  readonly hasMinimumHold: boolean;
  /** The callback throws when it finishes. */
  readonly fails: boolean;
}

/**
 * `graceful` and `drain` give callbacks all the time they need, with and without aborting their signals.
 * `forced` runs out of time while they are still running.
 */
export type Shutdown = "graceful" | "drain" | "forced";

/** `pick` selects among the clients or calls to which the action applies at that moment. */
export type Action = { readonly pick: number } & (
  | { readonly type: "call" | "nest"; readonly request: Request }
  | { readonly type: "finish" | "abort" | "lose" }
  | { readonly type: "idle"; readonly timeoutMs: number | undefined }
  | { readonly type: "close"; readonly shutdown: Shutdown }
);

export interface Program {
  readonly clients: readonly { readonly factory: Factory; readonly waitMs: number | undefined }[];
  /** With `races`, the next step starts without waiting for the effects of this step. */
  readonly steps: readonly { readonly action: Action; readonly races: boolean }[];
}

const sometimes = fc.constantFrom(false, false, false, true);
const pick = fc.nat(11);

function requests(methods: readonly Request["method"][]): fc.Arbitrary<Request> {
  return fc.record({
    method: fc.constantFrom("using", ...methods),
    names: fc.constantFrom(NAMES, NAMES, NAMES.toReversed()),
    mode: fc.constantFrom<ShareOptions>(
      {},
      {},
      {},
      {},
      { shared: true },
      { shared: true },
      { atMost: 2 },
      { atMost: 3 },
      { atMost: 3 },
      { atMost: 3, units: 2 },
    ),
    reentrant: fc.boolean(),
    waitMs: fc.constantFrom(...Array(9).fill(undefined), 0, 20, Number.POSITIVE_INFINITY),
    hasSignal: fc.boolean(),
    hasMinimumHold: fc.nat(9).map((value) => value === 9),
    fails: sometimes,
  });
}

const shutdown = fc.constantFrom<Shutdown>("graceful", "graceful", "drain", "drain", "forced");

const actions = fc.oneof(
  {
    weight: 9,
    arbitrary: fc.record({ type: fc.constant("call"), pick, request: requests(METHODS) }),
  },
  {
    weight: 4,
    arbitrary: fc.record({ type: fc.constant("nest"), pick, request: requests(NESTABLE) }),
  },
  { weight: 5, arbitrary: fc.record({ type: fc.constant("finish"), pick }) },
  { weight: 3, arbitrary: fc.record({ type: fc.constantFrom("abort", "lose"), pick }) },
  {
    weight: 2,
    arbitrary: fc.record({
      type: fc.constant("idle"),
      pick,
      timeoutMs: fc.constantFrom(undefined, undefined, 20),
    }),
  },
  { weight: 1, arbitrary: fc.record({ type: fc.constant("close"), pick, shutdown }) },
);

export const programs: fc.Arbitrary<Program> = fc.record({
  clients: fc.array(
    fc.record({
      factory: fc.constantFrom<Factory>("createLocks", "connectLocks"),
      waitMs: fc.constantFrom(undefined, undefined, undefined, 10),
    }),
    { minLength: 2, maxLength: CLIENT_COUNT },
  ),
  steps: fc.array(fc.record({ action: actions, races: sometimes }), {
    maxLength: STEP_COUNT_MAX,
    size: "max",
  }),
});
