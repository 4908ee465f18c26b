/** A `pg` client with an open transaction: a `Client`, or a client checked out from a pool. TypeORM's `EntityManager` has the same method. */
export interface TransactionClient {
  query(
    text: string,
    values: unknown[],
  ): Promise<{ readonly rows: readonly Readonly<Record<string, unknown>>[] }>;
}

/**
 * A transaction that has no timeout by default: that of `pg` or TypeORM, Prisma 8, Kysely, Knex, Drizzle or MikroORM,
 * postgres.js, and Sequelize, in that order.
 */
export type TransactionWithoutTimeout =
  | TransactionClient
  | { readonly toSql: unknown; readonly raw: { readonly sql: unknown } }
  | { executeQuery(query: object): PromiseLike<unknown> }
  | { raw(sql: string): PromiseLike<unknown> }
  | { execute(sql: string): PromiseLike<unknown> }
  | { unsafe(sql: string): PromiseLike<unknown> }
  | { readonly LOCK: object; afterCommit(hook: () => void): unknown };

/** The transaction object of a supported library. That of Prisma 7 always has a timeout, so a wait in it needs `waitMs`. */
export type QueryBuilderTransaction =
  TransactionWithoutTimeout | { $queryRawUnsafe(sql: string): PromiseLike<unknown> };

export type Row = Readonly<Record<string, unknown>>;

/** Runs one statement without parameters in the user's transaction, and resolves with its first row. */
export type RunStatement = (sql: string) => Promise<Row>;

/** The arguments of each library's method for raw SQL. The first method that the client has is used. */
const ARGUMENTS: Readonly<Record<string, (sql: string) => unknown[]>> = {
  query: (sql) => [sql, []],
  $queryRawUnsafe: (sql) => [sql],
  // Equivalent to Kysely's `CompiledQuery.raw(sql)`.
  executeQuery: (sql) => {
    const query = { kind: "RawNode", sqlFragments: [sql], parameters: [] };
    return [{ sql, parameters: [], query, queryId: { queryId: "holdfast" } }];
  },
  raw: (sql) => [sql],
  execute: (sql) => [sql],
  unsafe: (sql) => [sql],
};

/** Overrides the options in Sequelize's global `query` that would change the statement or the shape of its result. */
const SEQUELIZE_OPTIONS = { type: "RAW", raw: true, nest: false, plain: false, bind: undefined };

/** Undoes column mappers that capitalize, such as `postgres.pascal`. */
function firstRow([row = {}]: readonly Row[] = []): Row {
  return Object.fromEntries(Object.entries(row).map(([key, value]) => [key.toLowerCase(), value]));
}

/** Prisma 7 does not expose a transaction's timeout, but every transaction has one. */
export function hasTimeout(client: QueryBuilderTransaction): boolean {
  return typeof Object(client).$queryRawUnsafe === "function";
}

/** Prisma 8 runs query plans, which must declare their columns, so the row is read as one column of JSON. */
async function runInPrisma8(client: object, sql: string): Promise<Row> {
  const tx = Object(client);
  if (!sql.startsWith("SELECT")) return await tx.execute(tx.raw.sql([sql]).affectedCount().build());
  const select = tx.raw.sql([`SELECT to_json(r)::text AS json FROM (${sql}) AS r LIMIT 1`]);
  const [row] = await tx.query(select.returnsRow({ json: "pg/text@1" }).build());
  return JSON.parse(row.json);
}

/** Adapts the user's transaction object. Throws a `TypeError` if it has no supported method. */
export function runnerOf(client: QueryBuilderTransaction): RunStatement {
  // A Sequelize transaction has no method of its own for statements.
  const { sequelize, afterCommit, raw, toSql } = Object(client);
  if (typeof sequelize?.query === "function" && typeof afterCommit === "function") {
    const options = { ...SEQUELIZE_OPTIONS, transaction: client };
    return async (sql) => firstRow((await sequelize.query(sql, options))[0]);
  }
  if (typeof toSql === "function" && typeof raw?.sql === "function") {
    return (sql) => runInPrisma8(client, sql);
  }
  for (const [name, argumentsOf] of Object.entries(ARGUMENTS)) {
    const method: unknown = Reflect.get(Object(client), name);
    if (typeof method !== "function") continue;
    return async (sql) => {
      const result: Row[] | { readonly rows: Row[] } = await method.apply(client, argumentsOf(sql));
      return firstRow(Array.isArray(result) ? result : result?.rows);
    };
  }
  if (client instanceof Promise) throw new TypeError("client is a promise; await it");
  throw new TypeError(
    "client must be a pg client, a postgres.js, Knex, Kysely, Drizzle, Prisma, Sequelize, TypeORM or MikroORM " +
      "transaction, or an object whose query(text, values) method resolves with { rows }",
  );
}
