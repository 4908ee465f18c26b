import type { TableSubject } from "@holdfast/table-tests";
import { startMongodb } from "@holdfast/test-servers";
import { MongoClient } from "mongodb";
import { mongodb } from "../src/index.ts";

const COMMANDS = ["findAndModify", "update", "aggregate", "getMore", "delete"];

/** A replica set of one member. Clients connect directly, so that a proxy can inject faults. */
export async function startSubject(): Promise<TableSubject> {
  const { primary, url, stop } = await startMongodb({ memberCount: 1 });
  const server = await primary();
  const client = new MongoClient(url);
  const rows = client
    .db()
    .collection<{ _id: string; body: string; format: number; stamp: number }>("holdfast_locks");
  return {
    name: "mongodb",
    server,
    address: server.address,
    childModule: new URL("conformance-child.mjs", import.meta.url).href,
    urlOf: ({ host, port }) => `mongodb://${host}:${port}/app?directConnection=true`,
    open: (url, { table, ...options } = {}) =>
      mongodb({ url, ...options, ...(table && { collection: table }) }),
    bodies: (prefix) =>
      rows
        .find({ _id: { $regex: `^${prefix}` } })
        .map(({ body }) => body)
        .toArray(),
    setFormat: (_id, format) => rows.updateOne({ _id }, { $set: { format } }),
    advanceStamp: (_id, us) => rows.updateOne({ _id }, { $inc: { stamp: us } }),
    async blockWrites() {
      await server.command({ fsync: 1, lock: true });
      return () => server.command({ fsyncUnlock: 1 });
    },
    async blockedCount() {
      const filter = { currentOp: 1, active: true, ns: /^app\./ };
      return (await client.db("admin").command(filter))["inprog"].length;
    },
    remove: (_id) => rows.deleteMany(_id === undefined ? {} : { _id }),
    async statementCount() {
      const { metrics } = await client.db().command({ serverStatus: 1 });
      return COMMANDS.reduce((sum, name) => sum + metrics.commands[name].total, 0);
    },
    async stop() {
      await client.close();
      await stop();
    },
  };
}
