// Runs in a project that has the libraries installed. Usage: node table-program.mjs LIBRARY URL
import { createLocks } from "@holdfast/core";
import { postgresTable } from "@holdfast/postgres";
import { queries } from "./table-queries.mjs";

const [library, url] = process.argv.slice(2);
const query = await queries[library](url);
const options = { query, table: `${library}_locks`, commandTimeoutMs: 30_000 };
const fleet = Array.from({ length: 4 }, () => createLocks({ provider: postgresTable(options) }));

// All providers find the table missing, and then compete for one lock.
const tokens = [];
let holderCount = 0;
let holderCountMax = 0;
await Promise.all(
  fleet.map(async (locks) => {
    for (let round = 0; round < 5; round += 1) {
      await locks.using("counter", async ({ fencingToken }) => {
        holderCount += 1;
        holderCountMax = Math.max(holderCountMax, holderCount);
        tokens.push(fencingToken);
        await query("SELECT pg_sleep(0.01)::text", []);
        holderCount -= 1;
      });
    }
  }),
);

const names = ['set/"a"', "set/{b,c}", "set/d\\", "set/é'", "set/$1 ? :2"];
const listed = await fleet[0].usingAll(names, async () => {
  const found = [];
  for await (const { name } of fleet[1].list({ prefix: "set/" })) found.push(name);
  return found;
});
const findings = await fleet[0].doctor();

await query(`ALTER TABLE ${options.table} ADD CHECK (name <> 'refused')`, []);
const { code, message } = await fleet[0].tryAcquire("refused").catch((error) => error);
await Promise.all(fleet.map((locks) => locks.close()));

const results = {
  holderCountMax,
  increasingCount: tokens.filter((token, at) => at === 0 || token > tokens[at - 1]).length,
  missing: names.filter((name) => !listed.includes(name)),
  errors: findings.filter(({ severity }) => severity === "error"),
  refused: { code, message },
};
process.stdout.write(JSON.stringify(results), () => process.exit(0));
