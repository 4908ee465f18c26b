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

/** Adapts the user's transaction object. Throws a `TypeError` if it has no supported method. */
export function runnerOf(client: TransactionClient | QueryBuilderTransaction): RunStatement {
  // A Sequelize transaction has no method of its own for statements.
  const { sequelize, afterCommit } = Object(client);
  if (typeof sequelize?.query === "function" && typeof afterCommit === "function") {
    return async (sql) => (await sequelize.query(sql, { transaction: client }))[0][0] ?? {};
  }
  for (const [name, argumentsOf] of Object.entries(ARGUMENTS)) {
    const method: unknown = Reflect.get(Object(client), name);
    if (typeof method !== "function") continue;
    return async (sql) => {
      const result: Row[] | { readonly rows: Row[] } = await method.apply(client, argumentsOf(sql));
      return (Array.isArray(result) ? result : result.rows)[0] ?? {};
    };
  }
  throw new TypeError(
    "client must be a pg client, a postgres.js, Knex, Kysely, Drizzle, Prisma, Sequelize, TypeORM or MikroORM " +
      "transaction, or an object whose query(text, values) method resolves with { rows }",
  );
}
