import type { LocksOptions } from "@holdfast/core";
import type { OptionsOf } from "./schema/options-of.ts";

/** Schemas of the options that a configuration can set for any backend: `blockedMsMax` and those of `createLocks`. */
export const LOCKS_FIELDS = {
  ttlMs: {
    type: "number",
    minimum: 1,
    maximum: 31_536_000_000,
    description: "Time in milliseconds after which a lock expires unless renewed. Default: 10000.",
  },
  ttlMsMax: {
    type: "number",
    minimum: 1,
    maximum: 31_536_000_000,
    description:
      "Maximum TTL of any call, in milliseconds. If set on a backend, it also sets that backend's limit. Default: 600000.",
  },
  waitMs: {
    type: "number",
    allowsInfinity: true,
    minimum: 0,
    maximum: 31_536_000_000,
    description:
      "Timeout for acquiring a lock, in milliseconds; 0 makes one attempt. Default: Infinity.",
  },
  unavailableMs: {
    type: "number",
    minimum: 1,
    maximum: 31_536_000_000,
    description:
      "Time in milliseconds for which acquire retries an unavailable backend. Default: the TTL.",
  },
  renew: { type: "boolean", description: "Renew leases in the background. Default: true." },
  maxHoldMs: {
    type: "number",
    minimum: 1,
    maximum: 31_536_000_000,
    description:
      "Stop renewing a lease this many milliseconds after it was acquired. Default: no limit.",
  },
  minHoldMs: {
    type: "number",
    minimum: 1,
    maximum: 31_536_000_000,
    description:
      "Minimum time in milliseconds that a lock stays held, even if released earlier. Default: no minimum.",
  },
  blockedMsMax: {
    type: "number",
    minimum: 1,
    maximum: 86_400_000,
    description:
      "Keep locks while the event loop is blocked for up to this many milliseconds, by running the backend in a worker thread. Default: no thread.",
  },
  shared: { type: "boolean", description: "Acquire shared (read) locks. Default: false." },
  atMost: {
    type: "integer",
    minimum: 1,
    maximum: 10_000,
    description: "Number of permits of a semaphore. Default: 1 (an exclusive lock).",
  },
  units: {
    type: "integer",
    minimum: 1,
    maximum: 1_000,
    description: "Number of semaphore permits that a holder takes. Default: 1.",
  },
  description: {
    type: "string",
    maxLength: 200,
    pattern: "^\\P{Cc}*$",
    patternErrorMessage: "without control characters",
    description: "Shown by inspect. Default: host name and process id.",
  },
  driftMs: {
    type: "number",
    minimum: 0,
    maximum: 31_536_000_000,
    description: "Allowance for clock drift, in milliseconds. Default: 1% of the validity plus 2.",
  },
  marginMs: {
    type: "number",
    minimum: 0,
    maximum: 31_536_000_000,
    description:
      "Allowance for late timers, in milliseconds. Default: 1% of the validity, at least 5.",
  },
  localHandoffMax: {
    type: "integer",
    minimum: 0,
    maximum: 63,
    description:
      "Maximum consecutive hand-offs of a lock within one process; 0 disables them. Default: 16.",
  },
  localHandoffMaxMs: {
    type: "number",
    minimum: 0,
    maximum: 31_536_000_000,
    description:
      "Time limit for consecutive hand-offs within one process, in milliseconds. Default: 250.",
  },
  releaseTimeoutMs: {
    type: "number",
    minimum: 1,
    maximum: 31_536_000_000,
    description: "Time in milliseconds after which release resolves with unknown. Default: 5000.",
  },
  backoffMsMin: {
    type: "number",
    minimum: 1,
    maximum: 31_536_000_000,
    description: "Minimum delay between retries, in milliseconds. Default: 10.",
  },
  backoffMsMax: {
    type: "number",
    minimum: 1,
    maximum: 31_536_000_000,
    description: "Maximum delay between retries, in milliseconds. Default: 100.",
  },
  limits: {
    type: "object",
    description:
      "Limits on waiters, leases and unresolved requests. Exceeding a limit fails with LIMIT_EXCEEDED.",
    properties: {
      waitersPerNameMax: { type: "integer", minimum: 1, maximum: 10_000_000 },
      waitersMax: { type: "integer", minimum: 1, maximum: 10_000_000 },
      leasesMax: { type: "integer", minimum: 1, maximum: 10_000_000 },
      inDoubtMax: { type: "integer", minimum: 1, maximum: 10_000_000 },
    },
    additionalProperties: false,
  },
  fenceBase: {
    type: "string",
    maxLength: 19,
    pattern: "^\\d+$",
    patternErrorMessage: "containing only decimal digits",
    description: "Offset added to every fencing token, as a decimal string. Default: 0.",
  },
  freeOnExit: {
    type: "boolean",
    description: "Free a renewed file lock as soon as its process has exited. Default: true.",
  },
  requireFencing: {
    type: "boolean",
    description: "Reject a backend without fencing tokens. Default: false.",
  },
} as const;

/** The lock options that a configuration can set. `fenceBase` is a decimal string here. */
export type LocksSettings = {
  /**
   * Keeps locks while the event loop is blocked for up to this many milliseconds, by running the backend in a worker
   * thread that renews them. A hung process frees its locks after this time plus one TTL. Default: no thread.
   */
  readonly blockedMsMax?: number | undefined;
} & {
  // Mapping over LocksOptions makes editors show its documentation.
  readonly [Name in keyof Pick<
    LocksOptions,
    Exclude<keyof typeof LOCKS_FIELDS, "blockedMsMax">
  >]?: OptionsOf<typeof LOCKS_FIELDS>[Name];
};
