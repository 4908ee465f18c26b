import { spawn } from "node:child_process";
import { once } from "node:events";
import { test } from "vitest";
import { connectLocks } from "../../packages/config/dist/index.js";
import {
  type PostgresServer,
  startPostgres,
  startRedis,
  until,
} from "../../tools/test-servers/src/index.ts";
import { type Copy, Deployment, PROGRAM } from "./service-deployment.ts";

/** Pauses the leader while its write waits in the database, so that only the fencing token can stop that write. */
async function pauseLeader(service: Deployment, postgres: PostgresServer, leader: Copy) {
  const blocker = await postgres.connect();
  await blocker.query("BEGIN; LOCK TABLE deposits IN SHARE MODE");
  const waiting = "SELECT FROM pg_locks WHERE relation = 'deposits'::regclass AND NOT granted";
  const writesWait = (count: number) =>
    until(`${count} writes wait`, async () => (await postgres.query(waiting)).length >= count);

  const stale = leader.put("a", "stale");
  await writesWait(1);
  leader.child.kill("SIGSTOP");
  const others = () => service.running.filter((copy) => copy !== leader);
  const later = service.deposit("a", "later", others);
  await writesWait(2);
  await blocker.end();
  await later;
  await until("another copy leads", () => others().some((copy) => copy.logged("elected").length));

  leader.child.kill("SIGCONT");
  await until("the old leader steps down", () => leader.logged("stepped down").length > 0);
  return await stale;
}

test.concurrent.for(["Redis", "the table"])(
  "on %s, the service loses no write and repeats no period through a paused leader, a rolling restart and a restart of the database",
  async (backend, context) => {
    const { expect, skip } = context;
    skip(process.platform === "win32", "Windows has no SIGSTOP or SIGTERM");
    await using postgres = await startPostgres();
    await using redis = backend === "Redis" ? await startRedis() : undefined;
    const locksUrl = redis?.url ?? postgres.url.replace("postgres:", "postgres+table:");
    const service = new Deployment(postgres.url, locksUrl, context);

    // Only this copy has a short TTL, so that the pause is short, and a busy machine costs no other copy its locks.
    const leader = await service.add("?ttlMs=3000");
    await until("the first copy leads", () => leader.logged("elected").length > 0);
    await Promise.all([service.add(), service.add()]);
    expect(await pauseLeader(service, postgres, leader)).toBe(503);
    await service.deposit("a", "stale");
    await service.deposit("a", "stale");
    await Promise.all([leader.stop(), service.add()]);

    const statuses = await service.depositDuring(async () => {
      for (const copy of service.running) {
        await copy.stop();
        await service.add();
      }
    });
    expect(statuses).not.toContain(503);

    await service.depositDuring(async () => {
      await service.untilLogged("receipt sent");
      await service.untilLogged("receipts failed", () => postgres.kill());
      await postgres.restart({ keepData: true });
      await service.untilLogged("report stored");
    });
    await service.finish(postgres);
    const periods = service.logged("report stored").map(({ period }) => period);
    expect(periods).toEqual([...new Set(periods)]);
  },
);

test("a copy that is stopped while it waits to create the tables exits with 0", async (context) => {
  context.skip(process.platform === "win32", "Windows has no SIGTERM");
  await using redis = await startRedis();
  await using locks = await connectLocks(redis.url);
  await locks.acquire("schema");
  // The pool connects only once the copy has the lock.
  const env = { DATABASE_URL: "postgres://127.0.0.1/unused", HOLDFAST_URL: redis.url };
  const child = spawn(process.execPath, [PROGRAM], { env });
  context.onTestFinished(() => void child.kill("SIGKILL"));
  await until("the copy waits", async () => (await locks.inspect("schema")).waiters === 1);
  child.kill("SIGTERM");
  context.expect(await once(child, "exit")).toEqual([0, null]);
});
