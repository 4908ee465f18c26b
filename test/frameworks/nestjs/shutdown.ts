// Shuts down applications with HTTP routes and a BullMQ backlog. It runs with the test runner of Node.js.
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { EventEmitter, once } from "node:events";
import { Agent, request } from "node:http";
import { describe, type TestContext, test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { BullModule, getQueueToken, Processor, WorkerHost } from "@nestjs/bullmq";
import { Controller, type INestApplication, Module, Param, Post } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import { ExpressAdapter } from "@nestjs/platform-express";
import { FastifyAdapter } from "@nestjs/platform-fastify";
import { type Job, Queue } from "bullmq";
import { connectLocks, LockError, type LockErrorCode, type LockManager } from "holdfast";
import { HOLDFAST_LOCKS, HoldfastModule, LockExceptionFilter, Locked } from "holdfast/nestjs";

const JOB_COUNT = 500;
const DRAIN_MS = 3_000;
const TIMEOUT_MS = 2_000;
const connection = { url: process.env.REDIS_URL };
const events = new EventEmitter();

@Controller()
class Routes {
  /** Requests its lock only after the server has stopped listening. */
  @Post("late")
  async late() {
    events.emit("late");
    await once(events, "continue");
    return this.locked("late");
  }

  @Post("wait/:name")
  wait(@Param("name") name: string) {
    events.emit(name);
    return this.locked(name);
  }

  @Post("fail/:code")
  fail(@Param("code") code: LockErrorCode) {
    throw new LockError(code, "a message with a lock name");
  }

  @Locked((name: string) => name)
  private async locked(_name: string) {
    await sleep(10);
    return "done";
  }
}

async function start(t: TestContext, platform: string, position: string) {
  const name = randomUUID();
  const queue = new Queue(name, { connection });
  t.after(() => queue.close());
  await queue.addBulk(Array.from({ length: JOB_COUNT }, () => ({ name: "job", data: {} })));

  @Processor(name, { concurrency: 5 })
  class Jobs extends WorkerHost {
    /** The locks are idle for most of each job. */
    async process({ id = "" }: Job) {
      await sleep(200);
      await this.locked(id);
      events.emit("job");
    }

    @Locked((id: string) => `${name}/${id}`)
    private async locked(_id: string) {}
  }

  const holdfast = HoldfastModule.forRoot({ drainMs: DRAIN_MS, timeoutMs: TIMEOUT_MS });
  const withProcessor = BullModule.registerQueueAsync({
    name,
    inject: [HOLDFAST_LOCKS],
    useFactory: (locks: LockManager) => ({
      processors: [({ id }: Job) => locks.using(`${name}/${id}`, () => sleep(200))],
    }),
  });
  const bull = [BullModule.forRoot({ connection }), withProcessor];
  const imports = position === "first" ? [holdfast, ...bull] : [...bull, holdfast];
  @Module({ imports, controllers: [Routes], providers: [Jobs] })
  class App {}

  const adapter = platform === "Express" ? new ExpressAdapter() : new FastifyAdapter();
  const app: INestApplication = await NestFactory.create(App, adapter, { logger: false });
  await app.useGlobalFilters(new LockExceptionFilter()).listen(0, "127.0.0.1");
  await once(events, "job");
  const url = await app.getUrl();
  const agent = new Agent({ keepAlive: true });
  t.after(() => agent.destroy());

  function post(route: string) {
    return new Promise<string>((resolve) => {
      const sent = request(`${url}/${route}`, { method: "POST", agent }, async (response) =>
        resolve(`${response.statusCode} ${(await response.toArray()).join("")}`),
      );
      sent.on("error", () => resolve("not accepted")).end();
    });
  }

  /** Resolves with the duration of the shutdown, after checking that the backlog is intact. */
  async function close() {
    const startedMs = performance.now();
    await app.close();
    const durationMs = performance.now() - startedMs;
    const { completed, waiting, failed } = await queue.getJobCounts();
    assert.deepEqual({ failed, total: completed + waiting }, { failed: 0, total: JOB_COUNT });
    assert.ok(waiting > 0);
    return durationMs;
  }

  async function serverStopped() {
    while (app.getHttpServer().listening) await sleep(5);
  }

  return { post, close, serverStopped, appQueue: app.get<Queue>(getQueueToken(name)) };
}

async function holdElsewhere(t: TestContext, name: string) {
  const locks = await connectLocks();
  t.after(() => locks.close());
  return locks.acquire(name);
}

function shutdownTests(platform: string, position: string) {
  test("accepted requests and running jobs get their locks", async (t) => {
    const { post, close, serverStopped, appQueue } = await start(t, platform, position);
    const lease = await holdElsewhere(t, "held");
    const responses = Promise.all([post("late"), post("wait/held")]);
    await Promise.all([once(events, "late"), once(events, "held")]);
    const closed = close();
    await serverStopped();
    assert.ok((await appQueue.count()) > 0, "running requests can still use the queue");
    events.emit("continue");
    await lease.release();
    assert.deepEqual(await responses, ["201 done", "201 done"]);
    assert.ok((await closed) < DRAIN_MS);
  });

  test("a busy keep-alive client does not hold the server open", async (t) => {
    const { post, close } = await start(t, platform, position);
    const client = (async () => {
      let response: string;
      do response = await post("wait/busy");
      while (response === "201 done");
      return response;
    })();
    await once(events, "busy");
    const closed = close();
    assert.equal(await client, "not accepted");
    assert.ok((await closed) < DRAIN_MS);
  });

  test("a request that waits forever gets 503 after drainMs, and no job fails", async (t) => {
    const { post, close } = await start(t, platform, position);
    await holdElsewhere(t, "forever");
    const response = post("wait/forever");
    await once(events, "forever");
    const durationMs = await close();
    assert.match(await response, /^503 .*PROVIDER_CLOSED/);
    assert.ok(durationMs > DRAIN_MS - 10 && durationMs < DRAIN_MS + TIMEOUT_MS, `${durationMs} ms`);
  });
}

for (const platform of ["Express", "Fastify"]) {
  for (const position of ["first", "last"]) {
    describe(`${platform}, imported ${position}`, () => shutdownTests(platform, position));
  }

  test(`${platform}: the filter responds with 409 and 503, and passes other errors on`, async (t) => {
    const { post, close } = await start(t, platform, "first");
    const codes = ["WAIT_TIMEOUT", "BACKEND_UNAVAILABLE", "LEASE_LOST"];
    const responses = await Promise.all(codes.map((code) => post(`fail/${code}`)));
    await close();
    assert.deepEqual(responses, [
      '409 {"statusCode":409,"message":"Conflict","code":"WAIT_TIMEOUT"}',
      '503 {"statusCode":503,"message":"Service Unavailable","code":"BACKEND_UNAVAILABLE"}',
      '500 {"statusCode":500,"message":"Internal server error"}',
    ]);
  });
}
