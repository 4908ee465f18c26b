/// <reference lib="esnext.disposable" preserve="true" />
export {
  checkIdentifier,
  LEASE_TABLE_KEYS,
  type LeaseTableOptions,
  serverTimeoutMs,
  withUrlOptions,
} from "./lease-table/options.ts";
export { appendedBody, ROW_FORMAT } from "./lease-table/row-format.ts";
export type {
  LeaseStore,
  Row,
  RowKey,
  RowWrite,
  StoreConnection,
  StoreFault,
} from "./lease-table/store.ts";
export { type LeaseTableProvider, leaseTable } from "./lease-table/table-provider.ts";
