/**
 * Two hosts start the same job with `holdfast run` on Redis (`REDIS_URL`). The second finds the
 * lock held and exits with 0. A real crontab also needs `--min-hold`; see docs/lock-types/scheduled-jobs.md.
 *
 * Prints:
 *   host A: writes the report
 *   host B: exit code 0
 *   host A: exit code 0
 */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { fileURLToPath } from "node:url";

const url = process.env["REDIS_URL"];
if (url === undefined) {
  console.error("Set REDIS_URL, for example to redis://127.0.0.1:6379");
  process.exit(2);
}

const main = fileURLToPath(new URL("main.js", import.meta.resolve("@holdfast/cli")));
const flags = ["--no-wait", "--exit-zero-if-held"];
/** A stand-in for the job. It runs until its standard input closes. */
const report = ["sh", "-c", "echo writes the report; cat"];

/** A nightly job can tolerate a slow response. */
const urlWithTimeout = `${url}?commandTimeoutMs=10000`;

/** Starts the job as cron would on one host. */
function cronOn(host: string): ChildProcess {
  const args = [main, "run", "example/nightly-report", ...flags, "--", ...report];
  const child = spawn(process.execPath, args, {
    env: { ...process.env, HOLDFAST_URL: urlWithTimeout },
    stdio: ["pipe", "pipe", "ignore"],
  });
  child.stdout?.on("data", (line) => console.log(`host ${host}: ${`${line}`.trimEnd()}`));
  return child;
}

async function ends(host: string, child: ChildProcess): Promise<void> {
  const [code] = await once(child, "close");
  console.log(`host ${host}: exit code ${code}`);
}

const first = cronOn("A");
await once(first.stdout as NonNullable<typeof first.stdout>, "data");
await ends("B", cronOn("B"));
first.stdin?.end();
await ends("A", first);
