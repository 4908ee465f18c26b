import type { LockProvider } from "@holdfast/core";
import type { BackendKind } from "./backend-kind.ts";
import { COMMAND_FIELDS } from "./command-fields.ts";
import { postgresKind } from "./postgres-kind.ts";
import { LEASE_TABLE_FIELDS, SQL_TABLE_FIELDS } from "./table-fields.ts";
import { TLS_FIELDS } from "./tls-fields.ts";

/** Options specific to the PostgreSQL lease table. */
export const POSTGRES_TABLE_FIELDS = {
  /** Schema of the lock table. Default: `public`. */
  schema: {
    type: "string",
    maxLength: 63,
    description: "Schema of the lock table. Default: `public`.",
  },
  /** Use a prepared statement, which fails behind some poolers. Default: true without a pooler. */
  prepare: {
    type: "boolean",
    description:
      "Use a prepared statement, which fails behind some poolers. Default: true without a pooler.",
  },
} as const;

// The advisory lock backend translates or ignores these URL parameters. With a lease table, `schema` and `prepare` are
// options, and `application_name` is passed to the driver.
const { schema, prepare, application_name, ...foreignParameters } =
  postgresKind.foreignParameters ?? {};

/** A lease table in PostgreSQL: `postgres+table://user:password@host:5432/database`. */
export const postgresTableKind: BackendKind = {
  ...postgresKind,
  name: "postgres-table",
  schemes: ["postgres+table", "postgresql+table"],
  fields: {
    ...POSTGRES_TABLE_FIELDS,
    ...SQL_TABLE_FIELDS,
    ...LEASE_TABLE_FIELDS,
    ...COMMAND_FIELDS,
    ...TLS_FIELDS,
  },
  locatingFields: ["schema", "table"],
  urlParameters: [...(postgresKind.urlParameters ?? []), "application_name"],
  foreignParameters,
  create: (exports, { url, options, clock, random }) => {
    const { postgresTable } = exports as {
      readonly postgresTable: (options: object) => LockProvider;
    };
    return postgresTable({ ...options, url, clock, random });
  },
};
