/// <reference lib="esnext.disposable" preserve="true" />
export { type BridgeOptions, type BridgeProvider, bridge } from "./bridge/bridge-provider.ts";
export { acquireAll, type LeaseSet, usingAll } from "./composed/acquire-all.ts";
export { lead } from "./composed/lead.ts";
export { type OnceOptions, type OnceResult, once } from "./composed/once.ts";
export type { TryUsingOptions, TryUsingResult } from "./composed/try-using.ts";
export { within } from "./composed/within.ts";
export { createLocks, type TokenOf } from "./create-locks.ts";
export type {
  AttemptEvent,
  GrantedEvent,
  InDoubtEvent,
  LeaseEndEvent,
  LockEvent,
  LostEvent,
  ReleasedEvent,
  RenewedEvent,
  WaitEvent,
} from "./events.ts";
export { extend } from "./lease/extend.ts";
export type { Lease, ManagedLease, Ticket } from "./lease.ts";
export { type ListedLock, type ListOptions, listLocks } from "./list-locks.ts";
export {
  LockError,
  type LockErrorCode,
  type LockErrorOptions,
  type Outcome,
} from "./lock-error.ts";
export type { IdleOptions, LockManager, ManagedLeaseSet } from "./lock-manager.ts";
export type { CloseOptions, CloseReport, Locks } from "./locks.ts";
export type {
  AcquireOptions,
  BreakOptions,
  Limits,
  LocksOptions,
  ShareOptions,
  TryAcquireOptions,
  UsingOptions,
} from "./locks-options.ts";
export {
  /** @deprecated Import from `holdfast/provider` or `@holdfast/core/provider`. */
  offerAdapter,
  /** @deprecated Import from `holdfast/provider` or `@holdfast/core/provider`. */
  offeredAdapter,
} from "./provider/adapters.ts";
export type {
  /** @deprecated Import from `holdfast/provider` or `@holdfast/core/provider`. */
  Fault,
} from "./provider/fault.ts";
export {
  /** @deprecated Import from `holdfast/provider` or `@holdfast/core/provider`. */
  faultError,
} from "./provider/fault.ts";
export { type FileOptions, file } from "./provider/file/file-provider.ts";
export type {
  /** @deprecated Import from `holdfast/provider` or `@holdfast/core/provider`. */
  Member,
  /** @deprecated Import from `holdfast/provider` or `@holdfast/core/provider`. */
  Membership,
  /** @deprecated Import from `holdfast/provider` or `@holdfast/core/provider`. */
  TurnQueue,
  /** @deprecated Import from `holdfast/provider` or `@holdfast/core/provider`. */
  Vote,
} from "./provider/membership.ts";
export { type MemoryOptions, memory } from "./provider/memory/memory-provider.ts";
export { noop } from "./provider/noop.ts";
export type {
  /** @deprecated Import from `holdfast/provider` or `@holdfast/core/provider`. */
  AcquireRequest,
  /** @deprecated Import from `holdfast/provider` or `@holdfast/core/provider`. */
  BreakTarget,
  Capabilities,
  /** @deprecated Import from `holdfast/provider` or `@holdfast/core/provider`. */
  Claim,
  /** @deprecated Import from `holdfast/provider` or `@holdfast/core/provider`. */
  EnqueueRequest,
  FencedProvider,
  Finding,
  /** @deprecated Import from `holdfast/provider` or `@holdfast/core/provider`. */
  Grant,
  LockHolder,
  LockMode,
  LockProvider,
  LockState,
  /** @deprecated Import from `holdfast/provider` or `@holdfast/core/provider`. */
  Loss,
  /** @deprecated Import from `holdfast/provider` or `@holdfast/core/provider`. */
  Refusal,
  ReleaseOutcome,
  /** @deprecated Import from `holdfast/provider` or `@holdfast/core/provider`. */
  ReleaseRequest,
  /** @deprecated Import from `holdfast/provider` or `@holdfast/core/provider`. */
  RenewOutcome,
  /** @deprecated Import from `holdfast/provider` or `@holdfast/core/provider`. */
  RenewRequest,
  /** @deprecated Import from `holdfast/provider` or `@holdfast/core/provider`. */
  Reply,
  /** @deprecated Import from `holdfast/provider` or `@holdfast/core/provider`. */
  Share,
  UnfencedProvider,
} from "./provider/provider.ts";
export {
  /** @deprecated Import from `holdfast/provider` or `@holdfast/core/provider`. */
  renewTogether,
} from "./provider/renew-together.ts";
export {
  /** @deprecated Import from `holdfast/provider` or `@holdfast/core/provider`. */
  Tombstones,
  /** @deprecated Import from `holdfast/provider` or `@holdfast/core/provider`. */
  tombstoneMs,
} from "./provider/tombstones.ts";
export { withPrefix } from "./provider/with-prefix.ts";
export { quorum } from "./quorum/quorum.ts";
export type { QuorumOptions } from "./quorum/quorum-options.ts";
export { type Random, systemRandom } from "./random.ts";
export { type Clock, systemClock, type Timer } from "./time/clock.ts";
export type {
  /** @deprecated Import from `holdfast/provider` or `@holdfast/core/provider`. */
  SafetyAllowance,
} from "./time/deadline.ts";
export {
  /** @deprecated Import from `holdfast/provider` or `@holdfast/core/provider`. */
  deadlineMs,
} from "./time/deadline.ts";
export { type ManualClock, manualClock } from "./time/manual-clock.ts";
export {
  /** @deprecated Import from `holdfast/provider` or `@holdfast/core/provider`. */
  startPatientTimer,
} from "./time/patient-timer.ts";
export {
  /** @deprecated Import from `holdfast/provider` or `@holdfast/core/provider`. */
  TimeLimit,
} from "./time/time-limit.ts";
