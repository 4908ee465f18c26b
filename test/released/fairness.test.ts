import { afterAll, describe } from "vitest";
import type { LockManager } from "../../packages/core/dist/index.js";
import {
  DatedService,
  type TableModule,
} from "../../packages/core/test/lease-table/dated-service.ts";
import { fractions } from "../../packages/core/test/support/fractions.ts";
import { compareWithReleases } from "./comparison.ts";
import { Installations, type Version } from "./installations.ts";
import { load } from "./outcome-calls.ts";
import { longestWait, PROCESS_COUNT } from "./turns.ts";

/** The order of waiters on a lease table, in virtual time, where even an unfair release gives a repeatable result. */
const installations = new Installations();
afterAll(() => installations.remove());

/** Runs `program` on new clients of one service, whose requests take 2 to 6 ms. */
async function simulate<Result>(
  version: Version,
  program: (open: () => LockManager, service: DatedService) => Promise<Result>,
): Promise<Result> {
  const { createLocks } = load(installations, version);
  const module = load<TableModule>(installations, version, "holdfast/lease-table");
  const service = new DatedService();
  service.delayMs = () => 1 + (service.requestCount % 3);
  const random = { holderId: () => crypto.randomUUID(), fraction: fractions(1) };
  const clients: LockManager[] = [];
  const open = (): LockManager => {
    const locks = createLocks({ provider: service.open({ module, random }), random });
    clients.push(locks);
    return locks;
  };
  try {
    return await service.run(program(open, service));
  } finally {
    await service.run(Promise.all(clients.map((locks) => locks.close())));
  }
}

function contend(open: () => LockManager, service: DatedService): Promise<string> {
  const clients = Array.from({ length: PROCESS_COUNT }, open);
  return longestWait(clients, () => service.sleep(200).then(() => true));
}

async function passWriter(open: () => LockManager, service: DatedService): Promise<string> {
  const [holder, web, batch] = [open(), open(), open()];
  const lease = await holder.acquire("prices");
  const order: string[] = [];
  const read = (label: string) => web.using("prices", () => order.push(label), { shared: true });
  const calls: Promise<unknown>[] = [];
  for (let count = 0; count < 12; count += 1) {
    calls.push(read("earlier reader"));
    await service.sleep(20);
  }
  calls.push(batch.using("prices", () => order.push("writer")));
  await service.sleep(150);
  calls.push(...Array.from({ length: 10 }, () => read("later reader")));
  await service.sleep(100);
  await Promise.all([lease.release(), ...calls]);
  return order.find((label) => label !== "earlier reader") ?? "";
}

describe("waiters on a lease table", () => {
  compareWithReleases(
    async (version) => ({
      "the longest wait of 12 processes": await simulate(version, contend),
      "the first of a writer and later readers": await simulate(version, passWriter),
    }),
    [
      {
        from: ["0.3.0"],
        entry:
          "newcomers no longer overtake processes that wait outside the queue, and later readers no longer pass a waiting writer",
        now: {
          "the longest wait of 12 processes": "at most one and a half rounds",
          "the first of a writer and later readers": "writer",
        },
      },
    ],
  );
});
