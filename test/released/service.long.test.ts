import { cpSync, existsSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, expect, test } from "vitest";
import { recordedLocks, startEvicting } from "../../packages/redis/test/evicting-server.ts";
import {
  type PostgresServer,
  type RedisServer,
  startPostgres,
  startRedisMany,
  until,
} from "../../tools/test-servers/src/index.ts";
import { Deployment, PROGRAM } from "../manual/service-deployment.ts";
import { Installations, PREVIOUS, type Version } from "./installations.ts";

const LEADER_KEY = "holdfast:{receipts}";
const PAGE = "x".repeat(10_000);
/** Twice what the cache holds. */
const PAGE_COUNT = 800;

// Node.js does not run TypeScript inside `node_modules`, where installations are by default.
const installations = new Installations(tmpdir());

afterAll(() => installations.remove());

/** Copies the service of `version` into a project with that version, as its README describes. Returns the program. */
function programOf(version: Version): string {
  const project = installations.folderOf(version);
  const program = path.join(project, "src", "main.ts");
  if (existsSync(program)) return program;
  const released = path.join(project, "node_modules/holdfast/examples/service/src");
  const sources = version === PREVIOUS ? released : path.dirname(PROGRAM);
  cpSync(sources, path.dirname(program), { recursive: true });
  writeFileSync(program, readFileSync(program, "utf8").replaceAll(/@holdfast\/\w+/g, "holdfast"));
  for (const name of ["fastify", "node-cron"]) {
    const installed = path.join(PROGRAM, "../../node_modules", name);
    symlinkSync(installed, path.join(project, "node_modules", name), "junction");
  }
  return program;
}

function start(service: Deployment, version: Version): Promise<unknown> {
  return Promise.all([1, 2, 3].map(() => service.add("", programOf(version))));
}

/** Replaces one copy at a time while clients make deposits, and returns the statuses of their requests. */
function deploy(service: Deployment, version: Version, between?: () => unknown): Promise<number[]> {
  return service.depositDuring(async () => {
    for (const copy of service.running) {
      await copy.stop();
      await service.add("", programOf(version));
      await between?.();
      await service.untilLogged("receipt sent");
      await service.untilLogged("report stored");
    }
  });
}

/** Writes pages with a TTL, as the application that shares the server does. */
async function turnCacheOver(redis: RedisServer): Promise<void> {
  await using client = await redis.connect();
  for (let count = 0; count < PAGE_COUNT; count++) {
    await client.command("SET", `page:${crypto.randomUUID()}`, PAGE, "EX", 3_600);
  }
}

const periodsOf = (service: Deployment) =>
  service.logged("report stored").map(({ period }) => period);

/** Upgrades and rolls back, and expects no failed deposit and no repeated report. */
async function deployBothWays(service: Deployment, postgres: PostgresServer): Promise<void> {
  await start(service, PREVIOUS);

  expect(await deploy(service, "current")).not.toContain(503);
  expect(await deploy(service, PREVIOUS)).not.toContain(503);

  await service.finish(postgres);
  expect(periodsOf(service)).toEqual([...new Set(periodsOf(service))]);
}

test.concurrent(`on the table, the service is upgraded from ${PREVIOUS} and rolled back without a failed deposit`, async (context) => {
  context.skip(process.platform === "win32", "Windows has no SIGTERM");
  await using postgres = await startPostgres();
  const locksUrl = postgres.url.replace("postgres:", "postgres+table:");
  await deployBothWays(new Deployment(postgres.url, locksUrl, context), postgres);
});

test.concurrent(`on Redlock, the service is upgraded from ${PREVIOUS} and rolled back without a failed deposit`, async (context) => {
  context.skip(process.platform === "win32", "Windows has no SIGTERM");
  await using postgres = await startPostgres();
  const servers = await startRedisMany(3);
  for (const server of servers) context.onTestFinished(() => server.stop());
  const members = servers.map(({ url }) => new URL(url).host).join();
  const locksUrl = `redlock://${members}?restartGuardMs=0`;
  await deployBothWays(new Deployment(postgres.url, locksUrl, context), postgres);
});

test.concurrent(`on a full Redis, the service is upgraded from ${PREVIOUS}, keeps its evicted locks, and is rolled back without a failed deposit`, async (context) => {
  context.skip(process.platform === "win32", "Windows has no SIGTERM");
  await using postgres = await startPostgres();
  await using redis = await startEvicting({ maxmemory: "4mb" });
  const service = new Deployment(postgres.url, redis.url, context);
  await turnCacheOver(redis);
  await start(service, PREVIOUS);

  expect(await deploy(service, "current", () => turnCacheOver(redis))).not.toContain(503);

  await until("the leader is recorded", async () =>
    (await recordedLocks(redis)).includes(LEADER_KEY),
  );
  const terms = () => service.logged("elected").length + service.logged("stepped down").length;
  const hasOneLeader = () =>
    service.logged("elected").length === service.logged("stepped down").length + 1;
  await until("one copy leads", hasOneLeader);
  const termsBefore = terms();
  const leaderValue = () => redis.command("GET", LEADER_KEY);
  await until("the leader has its key", async () => (await leaderValue()) !== null);
  const statuses = await service.depositDuring(async () => {
    await until("the leader's key is evicted", async () => {
      await turnCacheOver(redis);
      return (await leaderValue()) === null;
    });
    await until("the key is back", async () => (await leaderValue()) !== null);
    await service.untilLogged("report stored");
  });
  expect(statuses).not.toContain(503);
  expect(terms()).toBe(termsBefore);

  expect(await deploy(service, PREVIOUS, () => turnCacheOver(redis))).not.toContain(503);
  await service.finish(postgres);
});
