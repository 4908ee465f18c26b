import { DeleteItemCommand, DynamoDBClient, ScanCommand } from "@aws-sdk/client-dynamodb";
import type { Harness } from "@holdfast/conformance";
import { tableHarness } from "@holdfast/table-tests";
import { BUNDLE_ENV, startDynalite } from "@holdfast/test-servers";
import { dynamodb } from "../src/index.ts";

const TableName = "holdfast_locks";
/** dynalite has one clock. A lock then expires up to one second late, and another second later for a new client. */
const SKEW_MS = 0;
const EXPIRY_DELAY_MS = 2_000;

export async function startHarness(): Promise<Harness> {
  const server = await startDynalite();
  const direct = { ...server.clientOptions(), skewMs: SKEW_MS };
  const client = new DynamoDBClient(server.clientOptions());
  async function allNames(): Promise<string[]> {
    const { Items = [] } = await client.send(new ScanCommand({ TableName }));
    return Items.map((item) => item["name"]?.S ?? "");
  }
  return await tableHarness({
    name: "dynamodb",
    expiryDelayMs: EXPIRY_DELAY_MS,
    server,
    address: server.address,
    observer: dynamodb({ client, createTable: true }),
    child: {
      module: new URL("./conformance-child.mjs", import.meta.url).href,
      env: { ...BUNDLE_ENV, HOLDFAST_TEST_OPTIONS: JSON.stringify(direct) },
    },
    open: (address, options) =>
      dynamodb({ ...direct, ...server.clientOptions(address), ...options }),
    async remove(name) {
      for (const S of name === undefined ? await allNames() : [name]) {
        await client.send(new DeleteItemCommand({ TableName, Key: { name: { S } } }));
      }
    },
    async stop() {
      client.destroy();
      await server.stop();
    },
  });
}
