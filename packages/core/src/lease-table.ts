/// <reference lib="esnext.disposable" preserve="true" />

export {
  checkIdentifier,
  LEASE_TABLE_KEYS,
  type LeaseTableOptions,
  serverTimeoutMs,
} from "./built-in/lease-table/options.ts";
export { appendedBody, ROW_FORMAT } from "./built-in/lease-table/rows/row-format.ts";
export {
  applyWrite,
  type RowSummary,
  type StoredRow,
  summarizeBody,
} from "./built-in/lease-table/rows/stored-row.ts";
export {
  compareAndSwap,
  type SwapService,
  type VersionedRow,
} from "./built-in/lease-table/services/compare-and-swap.ts";
export { parseRetryAfter } from "./built-in/lease-table/services/retry-after.ts";
export type {
  Blocker,
  Durability,
  ItemConnection,
  ItemWrite,
  LeaseStore,
  Row,
  RowFailure,
  RowKey,
  RowPage,
  RowWrite,
  StoreConnection,
  StoreFault,
  StoreLimits,
} from "./built-in/lease-table/store.ts";
export { type LeaseTableProvider, leaseTable } from "./built-in/lease-table/table-provider.ts";
export { TimeBound, type TimeBoundOptions } from "./built-in/lease-table/time-bound.ts";
export { withUrlOptions } from "./built-in/url-options.ts";
