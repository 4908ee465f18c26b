// Keeps two instances of the manual's service under load, restarts them in turn, and prints what happened as JSON.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { Queue } from "bullmq";
import { Redis } from "ioredis";

const RESTART_COUNT = 10;
const CLIENT_COUNT = 8;
const ORDER_COUNT = 12;
const BACKLOG_MIN = 200;
const LOG_LENGTH_MAX = 4_000;

const ports = process.argv.slice(2);
const redis = new Redis(process.env.REDIS_URL ?? "");
const queue = new Queue("orders", { connection: { url: process.env.REDIS_URL } });
const statuses: Record<number, number> = {};
const served = ports.map(() => 0);
let errorLog = "";
let isRunning = true;

const anyOrder = () => Math.floor(Math.random() * ORDER_COUNT);

/** Starts an instance, and waits until it has served some requests. */
async function start(index: number) {
  const env = { ...process.env, PORT: ports[index], HOST: "127.0.0.1" };
  const child = spawn(process.execPath, ["dist/main.js"], {
    env,
    stdio: ["ignore", "ignore", "pipe"],
  });
  const kill = () => child.kill("SIGKILL");
  process.once("exit", kill);
  child.once("exit", () => process.off("exit", kill));
  child.stderr.on("data", (chunk) => {
    // A busy machine makes the cron package warn about late ticks.
    const text = String(chunk).replaceAll(/^\[Cron\] Missed.*\n/gm, "");
    errorLog = (errorLog + text).slice(0, LOG_LENGTH_MAX);
  });
  const target = served[index] + 20;
  while (served[index] < target) {
    if (child.exitCode !== null) throw new Error(`an instance did not start: ${errorLog}`);
    await sleep(20);
  }
  return child;
}

/** Like a load balancer, it moves on if an instance does not accept the connection. */
async function client(index: number) {
  while (isRunning) {
    try {
      const url = `http://127.0.0.1:${ports[index]}/orders/${anyOrder()}/ship`;
      const response = await fetch(url, { method: "POST" });
      await response.text();
      statuses[response.status] = (statuses[response.status] ?? 0) + 1;
      served[index] += 1;
    } catch {
      await sleep(20);
    }
  }
}

async function producer() {
  let added = 0;
  for (; isRunning; await sleep(100)) {
    if ((await queue.getWaitingCount()) >= BACKLOG_MIN) continue;
    const jobs = Array.from({ length: BACKLOG_MIN }, anyOrder).map((from) => ({
      name: "merge",
      data: { from: `${from}`, to: `${(from + 1) % ORDER_COUNT}` },
    }));
    added += (await queue.addBulk(jobs)).length;
  }
  return added;
}

async function main() {
  const clients = Array.from({ length: CLIENT_COUNT }, (_, index) => client(index % ports.length));
  const added = producer();
  const instances = await Promise.all(ports.map((_, index) => start(index)));
  const shutdownsMs: number[] = [];
  async function stop(index: number) {
    const startedMs = performance.now();
    instances[index].kill("SIGTERM");
    await once(instances[index], "close");
    shutdownsMs.push(Math.round(performance.now() - startedMs));
  }
  for (let count = 0; count < RESTART_COUNT; count++) {
    const index = count % ports.length;
    await stop(index);
    instances[index] = await start(index);
  }
  isRunning = false;
  await Promise.all([...clients, added]);
  await Promise.all(ports.map((_, index) => stop(index)));
  const { accepted, overlaps = 0, ticks } = await redis.hgetall("counts");
  const counts = { accepted: Number(accepted), overlaps: Number(overlaps), ticks: Number(ticks) };
  const jobs = { added: await added, ...(await queue.getJobCounts()) };
  console.log(JSON.stringify({ ...counts, statuses, jobs, shutdownsMs, errorLog }));
  process.exit(0);
}

// Exits normally, so that the instances are killed.
process.once("SIGTERM", () => process.exit(1));
void main();
