/// <reference lib="esnext.disposable" preserve="true" />
export {
  compareAndSwap,
  type SwapService,
  type VersionedRow,
} from "./built-in/lease-table/compare-and-swap.ts";
export {
  checkIdentifier,
  LEASE_TABLE_KEYS,
  type LeaseTableOptions,
  serverTimeoutMs,
  withUrlOptions,
} from "./built-in/lease-table/options.ts";
export { parseRetryAfter } from "./built-in/lease-table/retry-after.ts";
export { appendedBody, ROW_FORMAT } from "./built-in/lease-table/row-format.ts";
export type {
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
export {
  applyWrite,
  type RowSummary,
  type StoredRow,
  summarizeBody,
} from "./built-in/lease-table/stored-row.ts";
export { type LeaseTableProvider, leaseTable } from "./built-in/lease-table/table-provider.ts";
export { TimeBound, type TimeBoundOptions } from "./built-in/lease-table/time-bound.ts";
