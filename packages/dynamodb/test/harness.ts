import { DeleteItemCommand, DynamoDBClient, ScanCommand } from "@aws-sdk/client-dynamodb";
import type { ConformanceCase, Harness } from "@holdfast/conformance";
import { createLocks } from "@holdfast/core";
import { problemsOf } from "@holdfast/history";
import { startDynalite, startFaultProxy } from "@holdfast/test-servers";
import { dynamodb } from "../src/index.ts";

const TableName = "holdfast_locks";
/** dynalite has one clock. A lock then expires up to one second late, and another second later for a new client. */
const SKEW_MS = 0;
const EXPIRY_DELAY_MS = 2_000;
/** Generous, because the machine may be busy. */
const HISTORY_BOUNDS = {
  noticeMs: 1_000,
  wakeUpMs: 5_000,
  handOffMs: 5_000,
  crashHandOffMs: 7_000,
  deliveryMs: 1_000,
};

/** Selects the cases that `npm test` runs. The whole suite sends thousands of requests and takes minutes. */
export function isQuick({ id }: ConformanceCase): boolean {
  return /^(grant|exclusion|share|names|inspect|break|unknown|min-hold|process-clock)-/.test(id);
}

export async function startHarness(): Promise<Harness> {
  const server = await startDynalite();
  const proxy = await startFaultProxy({ target: server.address });
  const direct = { ...server.clientOptions(), skewMs: SKEW_MS };
  const client = new DynamoDBClient(server.clientOptions());
  const observer = createLocks({ provider: dynamodb({ client, createTable: true }) });
  await observer.using("create-table", () => undefined);
  const remove = (name: string) =>
    client.send(new DeleteItemCommand({ TableName, Key: { name: { S: name } } }));
  return {
    name: "dynamodb",
    revision: 3,
    expiryDelayMs: EXPIRY_DELAY_MS,
    batchesRenewals: false,
    open: async ({ answerMs } = {}) =>
      answerMs === undefined
        ? dynamodb({ ...direct, ...server.clientOptions(proxy) })
        : dynamodb({ ...direct, commandTimeoutMs: answerMs }),
    faults: {
      hang: () => server.pause(),
      resume: () => server.resume(),
      loseReplies: async () => proxy.drop("to-client"),
      heal: () => proxy.heal(),
      killConnections: async () => proxy.reset(),
      delayReplies: async (delayMs) => proxy.delay("to-client", delayMs),
      async forget() {
        const { Items = [] } = await client.send(new ScanCommand({ TableName }));
        for (const item of Items) await remove(item["name"]?.S ?? "");
      },
      deleteOutside: async (name) => void (await remove(name)),
    },
    child: {
      module: new URL("./conformance-child.mjs", import.meta.url).href,
      env: { HOLDFAST_TEST_OPTIONS: JSON.stringify(direct) },
    },
    async leftovers() {
      const names: string[] = [];
      for await (const { name } of observer.list()) names.push(name);
      return names;
    },
    checkHistory: (events) => problemsOf(events, HISTORY_BOUNDS),
    async close() {
      await observer.close();
      client.destroy();
      await proxy.close();
      await server.stop();
    },
  };
}
