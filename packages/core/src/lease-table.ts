/// <reference lib="esnext.disposable" preserve="true" />
export {
  checkIdentifier,
  LEASE_TABLE_KEYS,
  type LeaseTableOptions,
  serverTimeoutMs,
  withUrlOptions,
} from "./built-in/lease-table/options.ts";
export { appendedBody, ROW_FORMAT } from "./built-in/lease-table/row-format.ts";
export type {
  LeaseStore,
  Row,
  RowKey,
  RowWrite,
  StoreConnection,
  StoreFault,
} from "./built-in/lease-table/store.ts";
export { type LeaseTableProvider, leaseTable } from "./built-in/lease-table/table-provider.ts";
