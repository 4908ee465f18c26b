import { exec, spawnSync } from "node:child_process";
import { cp, mkdir, mkdtemp, rm, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { promisify } from "node:util";
import { type PostgresServer, startPostgres } from "@holdfast/test-servers";
import { afterAll, beforeAll, expect, test } from "vitest";
import { advisoryLocks } from "./harness.ts";
import { providerOf, releaseLock, request, take } from "./requests.ts";

/** Installed in a temporary project, because they are too large to add to every checkout. */
const PACKAGES = [
  "knex@3.3.0",
  "kysely@0.29",
  "drizzle-orm@0.45.4",
  "prisma@7.10.1",
  "@prisma/client@7.10.1",
  "@prisma/adapter-pg@7.10.1",
  // Prisma 8, which replaces `@prisma/client`.
  "@prisma/orm-postgres@8",
  "sequelize@6.37",
  "typeorm@1",
  // The driver requires exactly its own version of the core.
  "@mikro-orm/core@7.2.16",
  "@mikro-orm/postgresql@7.2.16",
  "postgres@4",
  "pg@8",
  "@types/pg@8",
  "typescript@7",
];
const TIMEOUT_MS = 600_000;
const HAS_BUN = spawnSync("bun", ["--version"]).status === 0;

let server: PostgresServer;
let cwd: string;

async function run(command: string): Promise<string> {
  // Generating the client does not use Prisma's native engine. Naming any file stops its download.
  const prisma = {
    CHECKPOINT_DISABLE: "1",
    DO_NOT_TRACK: "1",
    PRISMA_SCHEMA_ENGINE_BINARY: process.execPath,
  };
  return (await promisify(exec)(command, { cwd, env: { ...process.env, ...prisma } })).stdout;
}

beforeAll(async () => {
  server = await startPostgres();
  cwd = await mkdtemp(path.join(tmpdir(), "holdfast-query-builders-"));
  await cp(path.join(import.meta.dirname, "query-builders"), cwd, { recursive: true });
  await writeFile(path.join(cwd, "package.json"), "{}");
  await run(`npm install --prefer-offline --ignore-scripts --no-audit ${PACKAGES.join(" ")}`);
  await run("npx prisma generate");
  const scope = path.join(cwd, "node_modules", "@holdfast");
  await mkdir(scope);
  for (const name of ["core", "postgres"]) {
    await symlink(
      path.join(import.meta.dirname, "../..", name),
      path.join(scope, name),
      "junction",
    );
  }
}, TIMEOUT_MS);

afterAll(async () => {
  await server.stop();
  await rm(cwd, { recursive: true, force: true });
}, TIMEOUT_MS);

// "cursors" is Prisma 8 with its option `cursor`.
test.each([
  "knex",
  "kysely",
  "drizzle",
  "prisma",
  "prisma8",
  "cursors",
  "sequelize",
  "typeorm",
  "mikro",
])(
  "G-01 withTransactionLock works inside a %s transaction",
  async (library) => {
    await using provider = providerOf(server);
    const held = await take(provider, request("held", { ttlMs: TIMEOUT_MS }));
    await server.query(`CREATE TABLE ${library} (number int)`);
    expect(JSON.parse(await run(`node program.mjs ${library} "${server.url}"`))).toEqual({
      outside: "CONFIG_INVALID",
      triedOutside: "CONFIG_INVALID",
      tried: [{ ran: false }, { ran: true, value: 1 }],
      waitMs: ["WAIT_TIMEOUT", "granted"],
      parallel: ["granted", "WAIT_TIMEOUT", "granted"],
      signal: "ABORTED",
      ...(library !== "prisma" && { lockTimeout: "WAIT_TIMEOUT" }),
    });
    expect(await server.query(`SELECT DISTINCT number FROM ${library}`)).toHaveLength(20);
    await releaseLock(provider, held);
    expect(await advisoryLocks(server)).toEqual([]);
  },
  TIMEOUT_MS,
);

test(
  "G-01 Prisma 7 requires waitMs, and no work starts after a transaction of Prisma 7 or 8 has timed out",
  async () => {
    expect(JSON.parse(await run(`node timeout-program.mjs "${server.url}"`))).toEqual({
      refusals: Array(3).fill(
        expect.stringMatching(/^TypeError: .*waitMs.*fit within that timeout/),
      ),
      statuses: ["rejected", "rejected", "rejected"],
      startedCount: 0,
    });
  },
  TIMEOUT_MS,
);

test.for(["prisma", "drizzle", "kysely", "knex", "typeorm", "sequelize", "postgres", "bun"])(
  "G-01 G-04 postgresTable({ query }) creates its table and excludes other providers through %s",
  { timeout: TIMEOUT_MS },
  async (library, { skip }) => {
    skip(library === "bun" && !HAS_BUN, "bun is not on the PATH");
    const runtime = library === "bun" ? "bun" : "node";
    const output = await run(`${runtime} table-program.mjs ${library} "${server.url}"`);
    expect(JSON.parse(output)).toEqual({
      holderCountMax: 1,
      increasingCount: 20,
      missing: [],
      errors: [],
      refused: {
        code: "BACKEND_REJECTED",
        message: expect.stringContaining("violates check constraint"),
      },
    });
  },
);

test(
  "each library's transaction type and query function is accepted without a cast",
  async () => {
    const command =
      "npx tsc --noEmit --strict --checkJs --skipLibCheck --module nodenext program.mjs timeout-program.mjs table-queries.mjs";
    expect(await run(command).catch((error) => error.stdout || error.message)).toBe("");
  },
  TIMEOUT_MS,
);
