import type { StoreFault } from "@holdfast/core/lease-table";
import { classifyError, NOT_PERMITTED, type PostgresFault } from "../protocol/classify-error.ts";
import { classifyLibraryError } from "../protocol/library-error.ts";
import { isFatal } from "../protocol/severity.ts";

const IN_TRANSACTION = {
  kind: "passing",
  text: "the pool's connections are inside transactions; commit or roll back before you release a client",
  recovery: "retry",
} as const;
const CONFLICT = {
  kind: "passing",
  text: "concurrent writes kept conflicting; give locks their own role, and set default_transaction_isolation to read committed for that role only",
  recovery: "retry",
} as const;
const PREPARED = {
  kind: "permanent",
  text: "the pooler does not support prepared statements; set prepare: false",
} as const;

const LOCKED = {
  kind: "passing",
  text: "another transaction has locked the lock table or its rows",
} as const;

const FAULTS: Readonly<Record<string, Omit<StoreFault, "reason">>> = {
  IN_TRANSACTION,
  "25P02": IN_TRANSACTION,
  "40001": CONFLICT,
  "40P01": CONFLICT,
  "26000": PREPARED,
  "42P05": PREPARED,
  UNUSABLE_STATEMENT: {
    kind: "passing",
    text: "the prepared statement is no longer usable on this connection",
    recovery: "retry",
  },
  QUERY_IN_TRANSACTION: {
    kind: "permanent",
    text: "query runs inside a transaction, whose rollback would undo a lock; run it on the pool instead",
  },
  NO_ROWS: { kind: "permanent", text: "query must resolve with an array of rows or with { rows }" },
  STILL_RUNNING: {
    kind: "passing",
    text: "earlier calls of query have not finished; check the server, and set a timeout in the driver",
  },
  NOT_REPLICATED: { kind: "unknown", text: "the wait for synchronous replication was cancelled" },
  "42P01": { kind: "passing", text: "the lock table does not exist", recovery: "create-table" },
  PUBLISHED: {
    kind: "permanent",
    text: "the lock table does not exist, and creating it would stop the logical replication of a publication that includes new tables; run the output of holdfast schema on every subscriber and then on this server",
  },
  "3F000": {
    kind: "permanent",
    text: "the schema does not exist; create it or set the schema option",
  },
  "42501": {
    kind: "permanent",
    text: "the role cannot create or use the lock table; run the output of holdfast schema, and grant SELECT, INSERT, UPDATE and DELETE on the table and USAGE on its schema. If the table has row-level security, the role also needs a policy for all rows",
  },
  "53300": { kind: "passing", text: "the server has too many connections" },
  "55P03": LOCKED,
  ROW_LOCKED: { ...LOCKED, recovery: "retry" },
};

export function classifyTableError(error: unknown): StoreFault {
  return tableFault(error, classifyError);
}

/** Classifies an error of the user's `query` function. */
export function classifyQueryError(error: unknown): StoreFault {
  return tableFault(error, classifyLibraryError);
}

function tableFault(error: unknown, classify: (error: unknown) => PostgresFault): StoreFault {
  const reason = String(Object(error).code);
  // An error that refuses the connection is not about the table.
  const isRefusal = reason === NOT_PERMITTED && isFatal(error);
  const known = isRefusal ? undefined : FAULTS[reason];
  if (known !== undefined) return { ...known, reason };
  const fault = classify(error);
  // A session can be terminated, and a pooler can lose its server, after the statement has committed.
  const mayHaveCommitted = fault.kind === "passing" && (!fault.isAnswer || /^(08|XX)/.test(reason));
  return mayHaveCommitted ? { ...fault, kind: "unknown" } : fault;
}
