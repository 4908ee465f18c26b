import type { Settings } from "./settings.ts";

/** How far a set has come that holds a lease of its own: `waited` once it has had to wait for one of its leases. */
export type SetStage = "holding" | "waited";

/**
 * Data that the composed functions exchange with the `Locks` that serves their call. It travels in the call's
 * options under a symbol, so it passes through any wrapper that forwards or spreads the options.
 */
export interface CallContext {
  readonly isReentrant: boolean;
  /** True for `once`. */
  readonly isScheduledJob?: boolean;
  /** Updated by a set as it acquires its names. */
  setStage?: SetStage;
  /** Set by the `Locks` on the first call. Stays undefined with an independent implementation of `Locks`. */
  receiver?: { readonly settings: Settings; readonly startedAtMs: number };
}

const CONTEXT = Symbol("holdfast.call");

export function withContext<Options extends object>(
  options: Options,
  context: CallContext,
): Options {
  return { ...options, [CONTEXT]: context };
}

export function contextOf(options: object): CallContext | undefined {
  return (options as { readonly [CONTEXT]?: CallContext } | null)?.[CONTEXT];
}

/** Returns the context of a call, after recording which `Locks` serves it. */
export function receiveContext(options: object, settings: Settings): CallContext | undefined {
  const context = contextOf(options);
  if (context) context.receiver ??= { settings, startedAtMs: settings.clock.monotonicMs() };
  return context;
}
