/** Runs `examples/service` on a temporary PostgreSQL server, which holds its data and its locks. */
import { startPostgres } from "../tools/test-servers/src/index.ts";
import { runProcess } from "./run-process.mjs";

await using postgres = await startPostgres();
const env = {
  DATABASE_URL: postgres.url,
  HOLDFAST_URL: postgres.url.replace("postgres:", "postgres+table:"),
};
process.exitCode = (
  await runProcess(process.execPath, ["examples/service/src/main.ts"], { env })
).code;
