/** A `pg` client with an open transaction: a `Client`, or a client checked out from a pool. TypeORM's `EntityManager` has the same method. */
export interface TransactionClient {
  query(
    text: string,
    values: unknown[],
  ): Promise<{ readonly rows: readonly Readonly<Record<string, unknown>>[] }>;
}

/** The transaction object of Prisma, Kysely, Knex, Drizzle or MikroORM, postgres.js, and Sequelize, in that order. */
export type QueryBuilderTransaction =
  | { $queryRawUnsafe(sql: string): PromiseLike<unknown> }
  | { executeQuery(query: object): PromiseLike<unknown> }
  | { raw(sql: string): PromiseLike<unknown> }
  | { execute(sql: string): PromiseLike<unknown> }
  | { unsafe(sql: string): PromiseLike<unknown> }
  | { readonly LOCK: object; afterCommit(hook: () => void): unknown };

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

/** Adapts the user's transaction object. Throws a `TypeError` if it has no supported method. */
export function runnerOf(client: TransactionClient | QueryBuilderTransaction): RunStatement {
  // A Sequelize transaction has no method of its own for statements.
  const { sequelize, afterCommit, raw, toSql } = Object(client);
  if (typeof sequelize?.query === "function" && typeof afterCommit === "function") {
    const options = { ...SEQUELIZE_OPTIONS, transaction: client };
    return async (sql) => firstRow((await sequelize.query(sql, options))[0]);
  }
  // Its `query` method takes a query plan, and would fail on SQL text as if the connection had.
  if (typeof toSql === "function" && typeof raw?.sql === "function") {
    throw new TypeError(
      "client is a Prisma 8 transaction, which runs no SQL text; take the lock with locks.using() before the transaction begins",
    );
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
