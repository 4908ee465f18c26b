// Runs in a project that has the query builders installed. Usage: node program.mjs LIBRARY URL
import { tryWithTransactionLock, withTransactionLock } from "@holdfast/postgres";
import { MikroORM } from "@mikro-orm/postgresql";
import { PrismaPg } from "@prisma/adapter-pg";
import { PrismaClient } from "@prisma/client";
import { drizzle } from "drizzle-orm/node-postgres";
import createKnex from "knex";
import { CamelCasePlugin, Kysely, ParseJSONResultsPlugin, PostgresDialect, sql } from "kysely";
import pg from "pg";
import { Sequelize } from "sequelize";
import { DataSource } from "typeorm";
import { prisma8 } from "./prisma-8.mjs";

const [library, connectionString] = process.argv.slice(2);
const pool = new pg.Pool({ connectionString });
// Global options that change the results of the application's queries must not affect the locks.
const knex = createKnex({
  client: "pg",
  connection: connectionString,
  postProcessResponse: (result) => result?.rows ?? result,
});
const kysely = new Kysely({
  dialect: new PostgresDialect({ pool }),
  plugins: [new CamelCasePlugin(), new ParseJSONResultsPlugin()],
});
const db = drizzle(pool);
const prisma = new PrismaClient({ adapter: new PrismaPg({ connectionString }) });
const db8 = prisma8({ url: connectionString, ...(library === "cursors" && { cursor: {} }) });
const sequelize = new Sequelize(connectionString, {
  logging: false,
  query: { raw: true, nest: true, plain: true, type: "SELECT" },
});
const typeorm = await new DataSource({ type: "postgres", url: connectionString }).initialize();
const mikro = await MikroORM.init({
  clientUrl: connectionString,
  discovery: { warnWhenNoEntities: false },
});

/** @typedef {import("@holdfast/postgres").QueryBuilderTransaction} Client */
/** @typedef {(client: Client, run: (text: string) => PromiseLike<unknown>) => Promise<unknown>} Body */
/** @type {Record<string, [Client, (body: Body) => Promise<unknown>]>} */
const libraries = {
  knex: [knex, (body) => knex.transaction((tx) => body(tx, (text) => tx.raw(text)))],
  kysely: [
    kysely,
    (body) => kysely.transaction().execute((tx) => body(tx, (text) => sql.raw(text).execute(tx))),
  ],
  drizzle: [db, (body) => db.transaction((tx) => body(tx, (text) => tx.execute(text)))],
  prisma: [
    prisma,
    (body) =>
      prisma.$transaction((tx) => body(tx, (text) => tx.$executeRawUnsafe(text)), {
        maxWait: 60_000,
        timeout: 60_000,
      }),
  ],
  prisma8: [
    db8,
    (body) =>
      db8.transaction((tx) =>
        body(tx, (text) =>
          tx.execute(
            tx.raw
              .sql(Object([text]))
              .affectedCount()
              .build(),
          ),
        ),
      ),
  ],
  sequelize: [
    // The types reject a Sequelize instance, but JavaScript can pass one.
    Object(sequelize),
    (body) =>
      sequelize.transaction((tx) => body(tx, (text) => sequelize.query(text, { transaction: tx }))),
  ],
  typeorm: [
    typeorm.manager,
    (body) => typeorm.transaction((tx) => body(tx, (text) => tx.query(text))),
  ],
  mikro: [mikro.em, (body) => mikro.em.transactional((tx) => body(tx, (text) => tx.execute(text)))],
};
const [outside, transaction] = libraries[library === "cursors" ? "prisma8" : library];
/** @type {{ waitMs: number }} Only Prisma 7 needs this option. */
const required = Object(library === "prisma" ? { waitMs: 30_000 } : {});

/** @type {(client: Client, name: string, options?: object) => Promise<string>} */
const attempt = (client, name, options) =>
  withTransactionLock(client, name, () => "granted", { ...required, ...options }).catch(
    (error) => error.code,
  );

// Without the lock, concurrent transactions would insert the same number.
const NEXT = `INSERT INTO ${library} SELECT count(*) FROM ${library}`;
await Promise.all(
  Array.from({ length: 20 }, (_, index) =>
    transaction((tx, run) =>
      withTransactionLock(
        tx,
        "numbers",
        () => run(NEXT),
        index % 2 ? { waitMs: 60_000 } : required,
      ),
    ),
  ),
);
const results = {
  outside: await attempt(outside, "free"),
  triedOutside: await tryWithTransactionLock(outside, "free", () => 1).catch((error) => error.code),
  tried: await transaction(async (tx) => [
    await tryWithTransactionLock(tx, "held", () => 1),
    await tryWithTransactionLock(tx, "free", () => 1),
  ]),
  waitMs: await transaction(async (tx) => [
    await attempt(tx, "held", { waitMs: 50 }),
    await attempt(tx, "free"),
  ]),
  parallel: await transaction((tx) =>
    Promise.all(["a", "held", "b"].map((name) => attempt(tx, name, { waitMs: 50 }))),
  ),
  signal: await transaction((tx) => attempt(tx, "held", { signal: AbortSignal.timeout(50) })),
  // In Prisma 7, the required waitMs replaces this setting.
  ...(library !== "prisma" && {
    lockTimeout: await transaction(async (tx, run) => {
      await run("SET LOCAL lock_timeout = 50");
      await withTransactionLock(tx, "held", () => undefined, required);
    }).catch((error) => error.code),
  }),
};
process.stdout.write(JSON.stringify(results));
await Promise.all([knex.destroy(), prisma.$disconnect(), pool.end()]);
await Promise.all([sequelize.close(), typeorm.destroy(), mikro.close(), db8.close()]);
