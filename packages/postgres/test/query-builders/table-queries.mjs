// The `query` functions of docs/backends/postgres-table-setup.md. Each entry connects, and returns the function.
/** @typedef {import("@holdfast/postgres").PostgresQuery} PostgresQuery */
/** @type {Record<string, (url: string) => Promise<PostgresQuery>>} */
export const queries = {
  async prisma(connectionString) {
    const { PrismaPg } = await import("@prisma/adapter-pg");
    const { PrismaClient } = await import("@prisma/client");
    const prisma = new PrismaClient({ adapter: new PrismaPg({ connectionString }) });
    return (text, values) => prisma.$queryRawUnsafe(text, ...values);
  },
  async drizzle(url) {
    const db = (await import("drizzle-orm/node-postgres")).drizzle(url);
    return (text, values) => db.$client.query(text, values);
  },
  async kysely(connectionString) {
    const { CamelCasePlugin, CompiledQuery, Kysely, PostgresDialect } = await import("kysely");
    const pool = new (await import("pg")).Pool({ connectionString });
    const db = new Kysely({
      dialect: new PostgresDialect({ pool }),
      plugins: [new CamelCasePlugin()],
    });
    return (text, values) => db.executeQuery(CompiledQuery.raw(text, values));
  },
  async knex(connection) {
    const knex = (await import("knex")).default({ client: "pg", connection });
    return (text, values) => knex.raw(text.replace(/\$(\d)/g, ":$1"), { ...["", ...values] });
  },
  async typeorm(url) {
    const { DataSource } = await import("typeorm");
    const dataSource = await new DataSource({ type: "postgres", url }).initialize();
    return (text, values) => dataSource.query(text, values);
  },
  async sequelize(url) {
    const sequelize = new (await import("sequelize")).Sequelize(url, { logging: false });
    return async (text, bind) => (await sequelize.query(text, { bind, transaction: null }))[0];
  },
  async postgres(url) {
    const sql = (await import("postgres")).default(url, { onnotice: () => undefined });
    return (text, values) => sql.unsafe(text, values);
  },
  async bun(url) {
    const sql = new (Reflect.get(globalThis, "Bun").SQL)(url);
    return (text, values) => sql.unsafe(text, values);
  },
};
