import type { Clock, LockProvider, Random } from "@holdfast/core";
import type { Properties } from "./schema/schema.ts";

/** The argument of `holdfastBackend.create`. */
export interface BackendRequest {
  /** The configured URL with variables expanded and the query removed. It may contain a password. */
  readonly url: string;
  /** The backend's options, validated against their schemas. */
  readonly options: Readonly<Record<string, unknown>>;
  /** The clock that the provider must use, so that core can compare `sentAtMs` with its own time. */
  readonly clock: Clock;
  /** The source of randomness that the provider should use. */
  readonly random: Random;
}

/**
 * The `holdfastBackend` export that makes a third-party backend configurable by URL. Register its
 * package or file with `schemes: { mine: "holdfast-mine" }` or `schemes: { mine: "./mine.js" }`.
 */
export interface HoldfastBackend {
  /**
   * A schema for each backend-specific option, in a subset of JSON Schema. Numbers need `minimum` and `maximum`.
   * `default` and `required` have no effect, so apply them in `create`.
   */
  readonly options: Properties;
  /** Creates the provider, which should connect on first use. A TypeError or RangeError becomes CONFIG_INVALID. */
  create(request: BackendRequest): LockProvider;
}
