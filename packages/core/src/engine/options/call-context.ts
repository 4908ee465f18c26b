import type { Settings } from "./settings.ts";

/**
 * Data that the composed functions exchange with the `Locks` that serves their call. It travels in the call's
 * options under a symbol, so it passes through any wrapper that forwards or spreads the options.
 */
export interface CallContext {
  readonly isReentrant: boolean;
  /** True for `once`. */
  readonly isScheduledJob?: boolean;
  /** True for `lead`, whose calls are expected to wait for a whole term. */
  readonly isCandidate?: boolean;
  /** True if the request continues a call that has already waited. Of the `limits`, only `leasesMax` then applies. */
  readonly isContinuation?: boolean;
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
