import type { LeaseTableOptions, LeaseTableProvider } from "@holdfast/core/lease-table";
import type { LaunchedServer, ServerAddress } from "@holdfast/test-servers";

export type SubjectOptions = LeaseTableOptions & { readonly table?: string };

/** A running database and its adapter. Methods that access rows bypass the adapter and use the default table. */
export interface TableSubject {
  readonly name: string;
  readonly server: LaunchedServer;
  /** Where clients connect: the server or its pooler. */
  readonly address: ServerAddress;
  /** The URL of a module whose `open()` connects to `HOLDFAST_TEST_URL`. */
  readonly childModule: string;
  urlOf(address: ServerAddress): string;
  open(url: string, options?: SubjectOptions): LeaseTableProvider;
  /** Returns the body of each row whose name starts with `prefix`. */
  bodies(prefix: string): Promise<readonly string[]>;
  setFormat(name: string, format: number): Promise<unknown>;
  /** Adds `us` microseconds to a row's stamp, as a write does while the server's clock is ahead. */
  advanceStamp(name: string, us: number): Promise<unknown>;
  /** Blocks every write, as a backup or a migration does, and returns the function that ends the block. */
  blockWrites(): Promise<() => Promise<unknown>>;
  /** The number of statements on the table that the server is running. */
  blockedCount(): Promise<number>;
  /** Deletes one row, or all rows. */
  remove(name?: string): Promise<unknown>;
  /** The number of statements that the server has executed. */
  statementCount(): Promise<number>;
  stop(): Promise<unknown>;
}
