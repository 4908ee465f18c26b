import type { Finding } from "@holdfast/core/provider";

/** A result row with every value in PostgreSQL's text format. */
export type TextRow = Readonly<Record<string, string>>;

/** Runs the statements of a lease table on one driver, each in its own transaction. */
export interface TableSession {
  /** What `doctor` reports about the settings with which the session was opened. */
  readonly findings?: readonly Finding[];
  readonly isOpen: boolean;
  /** `name` requests a prepared statement. */
  query(text: string, values: readonly unknown[], name?: string): Promise<readonly TextRow[]>;
  close(): void;
  destroy(): void;
}

/** Creates an error that `classifyTableError` recognizes by its code. */
export function codedError(code: string): Error {
  return Object.assign(new Error(code), { code });
}
