// Runs on the newest NestJS. The root's `test/frameworks` covers decorator syntax, CommonJS and Jest.
import { once } from "node:events";
import { createLocks, type Locks, memory } from "@holdfast/core";
import { NestFactory } from "@nestjs/core";
import { expect, onTestFinished, test, vi } from "vitest";
import {
  currentLease,
  HOLDFAST_LOCKS,
  HoldfastModule,
  type HoldfastModuleOptions,
  Locked,
  RunOnce,
} from "../src/index.ts";

class Orders {
  async ship(_id: string, work: () => unknown) {
    return work();
  }
  async report(work: () => unknown) {
    return work();
  }
}
const decorators = {
  ship: Locked((id: string) => `orders/${id}`),
  report: RunOnce("report", { everyMs: 50_000 }),
};
for (const [key, decorate] of Object.entries(decorators)) {
  const descriptor = { ...Object.getOwnPropertyDescriptor(Orders.prototype, key) };
  (decorate as MethodDecorator)(Orders.prototype, key, descriptor);
  Object.defineProperty(Orders.prototype, key, descriptor);
}

async function start(options: HoldfastModuleOptions = { config: "memory:" }) {
  const root = {
    module: class App {},
    imports: [HoldfastModule.forRoot(options)],
    providers: [Orders],
  };
  const logger = { log() {}, error() {}, warn: vi.fn() };
  const app = await NestFactory.createApplicationContext(root, { logger, abortOnError: false });
  onTestFinished(() => app.close());
  return { app, logger, orders: app.get(Orders), locks: app.get<Locks>(HOLDFAST_LOCKS) };
}

test("a method holds the lock named by its arguments, in its own application", async () => {
  const { orders, locks } = await start();
  const other = await start({ locks: createLocks({ provider: memory() }) });
  const state = await orders.ship("42", () =>
    Promise.all([
      currentLease().name,
      locks.inspect("orders/42"),
      other.locks.inspect("orders/42"),
    ]),
  );
  expect(state).toMatchObject(["orders/42", { held: true }, { held: false }]);
  expect(await locks.inspect("orders/42")).toMatchObject({ held: false });
});

test("a job runs again after a failure, but not after a success", async () => {
  const { orders } = await start();
  await expect(orders.report(() => Promise.reject(new Error("failed")))).rejects.toThrow("failed");
  expect(await orders.report(() => 1)).toBe(1);
  expect(await orders.report(() => 2)).toBeUndefined();
});

test("shutdown rejects waiters and lets the holder finish", async () => {
  const { app, orders } = await start();
  const result = await orders.ship("42", async () => {
    const waiter = orders.ship("42", () => {}).catch((error) => error.code);
    void app.close();
    return [await waiter, currentLease().signal.aborted];
  });
  expect(result).toEqual(["PROVIDER_CLOSED", false]);
});

test("work that outlasts the drain is aborted and logged", async () => {
  const { app, orders, logger } = await start({ config: "memory:", drainMs: 10, timeoutMs: 100 });
  const work = () => Promise.all([once(currentLease().signal, "abort"), app.close()]);
  await expect(orders.ship("42", work)).rejects.toMatchObject({ code: "LEASE_LOST" });
  expect(logger.warn).toHaveBeenCalledWith(expect.stringContaining("orders/42"), "Holdfast");
});

test.each([
  ["memory:", "{ config: url }"],
  [{ url: "memory:" }, "valid options: config"],
  [{ config: "memory:", drainMs: -1 }, "drainMs"],
  [{ config: "memory:", locks: {} }, "not both"],
  [{ locks: memory() }, "createLocks"],
])("startup fails with the options %j", async (options, message) => {
  await expect(start(options as never)).rejects.toThrow(message);
});

test("misuse fails instead of running without a lock", async () => {
  await expect(new Orders().ship("42", () => {})).rejects.toThrow(
    "Orders.ship has no injected locks",
  );
  expect(currentLease).toThrow("inside a @Locked");
  expect(() => RunOnce("report", undefined as never)).toThrow("everyMs");
  expect(() => Locked(undefined as never)).toThrow("lock name");
  expect(() => Locked("a")(Orders.prototype, "field", {})).toThrow("instance methods");
});
