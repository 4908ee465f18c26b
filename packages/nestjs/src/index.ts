export { currentLease, currentLeaseSet } from "./current-lease.ts";
export { Locked, type LockedMethodDecorator, type LockedOptions, RunOnce } from "./decorators.ts";
export { HOLDFAST_LOCKS, HoldfastModule, InjectLocks } from "./holdfast-module.ts";
export { LockExceptionFilter } from "./lock-exception-filter.ts";
export type { HoldfastModuleAsyncOptions, HoldfastModuleOptions } from "./module-options.ts";
