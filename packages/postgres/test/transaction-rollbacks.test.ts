import { startPostgres, until } from "@holdfast/test-servers";
import { afterAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { tryWithTransactionLock, withTransactionLock } from "../src/index.ts";
import { advisoryLocks } from "./harness.ts";
import { faultOf } from "./requests.ts";

const server = await startPostgres();

afterAll(() => server.stop());

/** Begins a transaction whose statements queue in order, as they do in every driver. */
async function begin(protocol = "simple") {
  const client = await server.connect();
  let last: Promise<unknown> = Promise.resolve();
  const query = (text: string) => {
    const config = protocol === "simple" ? { text } : { text, name: crypto.randomUUID() };
    const result = last.then(() => client.query(config));
    last = result.catch(() => undefined);
    return result;
  };
  onTestFinished(async () => {
    await query("ROLLBACK");
    await client.end();
  });
  await query("BEGIN");
  await query("SAVEPOINT start");
  return { query };
}

async function hold(name: string): Promise<() => Promise<unknown>> {
  const holder = await begin();
  await withTransactionLock(holder, name, () => undefined);
  return () => holder.query("COMMIT");
}

function untilWaiting(): Promise<unknown> {
  return until("a call waits", async () =>
    (await advisoryLocks(server)).some((lock) => lock.endsWith("false")),
  );
}

const ROLLED_BACK = { code: "CONFIG_INVALID", message: expect.stringContaining("rolled back") };

describe.each(["simple", "extended"])("in the %s protocol", (protocol) => {
  test.each([
    ["ROLLBACK", {}],
    ["ROLLBACK AND CHAIN", {}],
    ["ROLLBACK TO start", {}],
    ["ROLLBACK", { waitMs: 60_000 }],
    ["ROLLBACK TO start", { waitMs: 60_000 }],
  ])("G-01 work does not start after %s during a wait with %j", async (rollback, options) => {
    const [release, client, work] = [await hold("a"), await begin(protocol), vi.fn()];
    const fault = faultOf(withTransactionLock(client, ["a", "b"], work, options));
    await untilWaiting();
    void client.query(rollback);
    await release();
    expect(await fault).toMatchObject(ROLLED_BACK);
    expect(work).not.toHaveBeenCalled();
  });

  test("work starts after a wait during which a savepoint was released", async () => {
    const [release, client] = [await hold("a"), await begin(protocol)];
    const held = withTransactionLock(client, ["a", "b"], () => advisoryLocks(server));
    await untilWaiting();
    void client.query("RELEASE start");
    await release();
    expect(await held).toHaveLength(2);
    const { rows } = await client.query("SELECT current_setting('holdfast.outcomes') AS outcomes");
    expect(rows).toEqual([{ outcomes: "" }]);
  });

  test.each([withTransactionLock, tryWithTransactionLock])(
    "G-01 work does not start on a free lock after a rollback, if the call was queued behind a slow statement (%#)",
    async (call) => {
      const [client, work] = [await begin(protocol), vi.fn()];
      void client.query("SELECT pg_sleep(0.3)");
      const fault = faultOf(call(client, "free", work));
      void client.query("ROLLBACK TO start");
      expect(await fault).toMatchObject(ROLLED_BACK);
      expect(work).not.toHaveBeenCalled();
    },
  );
});

test("G-01 a confirmation that was queued behind a slow statement is repeated", async () => {
  const [client, work] = [await begin("extended"), vi.fn()];
  const fault = faultOf(withTransactionLock(client, "free", work));
  void client.query("SELECT pg_sleep(0.5)");
  const isSleeping = "SELECT FROM pg_stat_activity WHERE wait_event = 'PgSleep'";
  await until("the statement runs", async () => (await server.query(isSleeping)).length > 0);
  void client.query("ROLLBACK");
  expect(await fault).toMatchObject(ROLLED_BACK);
  expect(work).not.toHaveBeenCalled();
});
