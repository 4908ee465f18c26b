import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import path from "node:path";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import { type TestContext, test } from "vitest";
import { connectLocks } from "../../packages/config/dist/index.js";
import { rootFolder } from "../../scripts/workspace.mjs";
import {
  freePort,
  type PostgresServer,
  startPostgres,
  startRedis,
  until,
} from "../../tools/test-servers/src/index.ts";

const PROGRAM = path.join(rootFolder, "examples/service/src/main.ts");
const ACCOUNTS = ["a", "a", "b"];
const RETRY_MS = 50;
/** The status of a request that got no response. */
const NO_RESPONSE = 0;

interface LogEntry {
  readonly msg: string;
  readonly period?: string;
  readonly receipt?: { readonly id: string };
}

interface Copy {
  readonly child: ChildProcess;
  logged(message: string): LogEntry[];
  /** Sends one request for a deposit of 1, and returns its status. */
  put(account: string, id: string): Promise<number>;
  /** Sends SIGTERM, and expects the exit code 0. */
  stop(): Promise<void>;
}

/** The copies of the service, and a client that repeats each deposit until a copy confirms it. */
class Deployment {
  /** Every copy that has started, including those that have exited. */
  readonly copies: Copy[] = [];
  readonly confirmedIds: string[] = [];
  readonly #databaseUrl: string;
  readonly #locksUrl: string;
  readonly #context: TestContext;
  #requestCount = 0;

  constructor(databaseUrl: string, locksUrl: string, context: TestContext) {
    this.#databaseUrl = databaseUrl;
    this.#locksUrl = locksUrl;
    this.#context = context;
  }

  get running(): Copy[] {
    return this.copies.filter(({ child }) => child.exitCode === null);
  }

  logged(message: string): LogEntry[] {
    return this.copies.flatMap((copy) => copy.logged(message));
  }

  /** @param query Options to append to the URL of the locks. */
  async add(query = ""): Promise<Copy> {
    const port = await freePort();
    const env = {
      DATABASE_URL: this.#databaseUrl,
      HOLDFAST_URL: this.#locksUrl + query,
      HOST: "127.0.0.1",
      PORT: String(port),
      REPORT_CRON: "* * * * * *",
    };
    const child = spawn(process.execPath, [PROGRAM], { env });
    this.#context.onTestFinished(() => void child.kill("SIGKILL"));
    const entries: LogEntry[] = [];
    createInterface(child.stdout).on("line", (line) => entries.push(JSON.parse(line)));
    const errors = child.stderr.toArray();
    const closed = once(child, "close");
    const logged = (message: string) => entries.filter(({ msg }) => msg.startsWith(message));
    const stop = async () => {
      child.kill("SIGTERM");
      const [code] = await closed;
      this.#context.expect(code, (await errors).join("")).toBe(0);
    };
    const put = (account: string, id: string) =>
      fetch(`http://127.0.0.1:${port}/accounts/${account}/deposits/${id}`, {
        method: "PUT",
        headers: { "content-type": "application/json" },
        body: JSON.stringify({ amount: 1 }),
      }).then(
        (response) => response.text().then(() => response.status),
        () => NO_RESPONSE,
      );
    await until("a copy listens", () => logged("Server listening").length > 0);
    const copy = { child, logged, put, stop };
    this.copies.push(copy);
    return copy;
  }

  /** Sends a deposit to each of `copies` in turn until it is confirmed, and returns the statuses. */
  async deposit(account: string, id: string, copies = () => this.running): Promise<number[]> {
    const statuses: number[] = [];
    await until(`deposit ${id} is confirmed`, async () => {
      const copy = copies()[this.#requestCount++ % copies().length];
      statuses.push((await copy?.put(account, id)) ?? NO_RESPONSE);
      return statuses.includes(200) || sleep(RETRY_MS, false);
    });
    this.confirmedIds.push(id);
    return statuses;
  }

  /** Makes deposits until `event` has ended, and returns the statuses of all requests. */
  async depositDuring(event: () => Promise<void>): Promise<number[]> {
    let hasEnded = false;
    const clients = ACCOUNTS.map(async (account) => {
      const statuses: number[] = [];
      while (!hasEnded) statuses.push(...(await this.deposit(account, crypto.randomUUID())));
      return statuses;
    });
    const ended = event().finally(() => {
      hasEnded = true;
    });
    const [statuses] = await Promise.all([Promise.all(clients), ended]);
    return statuses.flat();
  }

  /** Runs `cause`, and waits until any copy logs `message` again. */
  async untilLogged(message: string, cause?: () => unknown): Promise<void> {
    const count = this.logged(message).length;
    await cause?.();
    await until(`a copy logs "${message}"`, () => this.logged(message).length > count);
  }
}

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
    const pending = () => postgres.query("SELECT FROM outbox");
    await until("the leader has sent every receipt", async () => (await pending()).length === 0);
    expect(service.running).toHaveLength(3);
    await Promise.all(service.running.map((copy) => copy.stop()));

    const confirmed = new Set(service.confirmedIds);
    const deposits = await postgres.query("SELECT id FROM deposits");
    expect(new Set(deposits.map(({ id }) => id))).toEqual(confirmed);
    const total = await postgres.query("SELECT sum(balance)::int AS total FROM accounts");
    expect(total).toEqual([{ total: confirmed.size }]);
    const receipts = service.logged("receipt sent").map(({ receipt }) => receipt?.id);
    expect(new Set(receipts)).toEqual(confirmed);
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
