import { expect, test } from "vitest";
import { ReadBackTable } from "./read-back-table.ts";

test.each([
  ["follows", 1],
  ["compacts", 2],
])("an adoption succeeds if a late renewal of the sender %s its write", async (_how, count) => {
  const table = new ReadBackTable();
  const ticket = (await table.open().acquire("export")).detach();
  const { name, holderId, ttlMs } = ticket;
  const sender = table.provider();
  let renewalCount = count;
  const afterWrite = async () => {
    for (; renewalCount > 0; renewalCount -= 1) await sender.renew([{ name, holderId, ttlMs }]);
  };
  const adopted = await table.open({ afterWrite }).adopt(ticket);
  expect(await table.open().tryAcquire("export")).toBeUndefined();
  expect(await adopted.release()).toBe("released");
});

test("G-01 a replica that still shows a broken lock does not confirm an adoption", async () => {
  const table = new ReadBackTable();
  const sender = table.open();
  const lease = await sender.acquire("export");
  await lease.extend(600_000);
  const ticket = lease.detach();
  const adopter = table.open({ rows: new Map(table.rows) });
  await sender.breakLock("export", { any: true });
  await expect(table.run(adopter.adopt(ticket))).rejects.toMatchObject({
    code: "BACKEND_UNAVAILABLE",
    cause: { cause: { code: "STALE_READ" } },
  });
});
