import { mongodbKind, startMongodb } from "@holdfast/test-servers";
import type { LockClient } from "../bench/strategy.ts";
import { tableStrategies, tableTargets } from "../bench/table-strategies.ts";
import type { Fault } from "../chaos/fault.ts";
import { type BackendFixture, deploymentOf } from "../fixture.ts";
import { type MongodbDeployment, mongodbOutages } from "./outages.ts";

const id = "mongodb";
const COMMANDS = ["findAndModify", "insert", "update", "delete", "aggregate", "getMore"];

const stepDown: Fault<MongodbDeployment> = {
  id: "primary-steps-down",
  about: "the primary steps down, and the replica set elects another",
  async inflict({ deployment }) {
    const primary = await deployment.primary();
    await primary.command({ replSetStepDown: 3, secondaryCatchUpPeriodSecs: 0, force: true });
    await deployment.ready();
  },
};

export const fixture: BackendFixture<MongodbDeployment> = {
  id,
  title: "MongoDB",
  programs: [mongodbKind],
  suite: "test:all",
  async start({ purpose, isReplicated } = {}) {
    const { url, members, primary } = await startMongodb({
      memberCount: purpose === "chaos" || isReplicated ? 3 : 1,
    });
    return { ...deploymentOf(url, members), primary, ready: async () => void (await primary()) };
  },
  outages: mongodbOutages,
  bench: {
    strategies: tableStrategies({
      id,
      title: "MongoDB",
      packageName: "@holdfast/mongodb",
      openRaw,
    }),
    workload: {
      remains:
        "the collection remains, with an idle document for each name until an active client deletes it",
    },
    traits: { failoverRisk: "no", url: "mongodb://HOST/DATABASE" },
    packages: ["mongodb"],
    targets: tableTargets(id),
    async calls(server) {
      const { metrics } = await server.command({ serverStatus: 1 });
      return new Map(COMMANDS.map((name) => [name, metrics.commands[name].total]));
    },
  },
  chaos: { about: "a MongoDB replica set of three members", isDirect: true, faults: [stepDown] },
};

async function openRaw(url: string): Promise<LockClient<void>> {
  const { MongoClient } = await import("mongodb");
  const client = new MongoClient(url, { writeConcern: { w: "majority", journal: true } });
  const locks = client.db().collection<{ _id: string }>("raw_locks");
  return {
    acquire: async (_id) => void (await locks.insertOne({ _id })),
    release: (_id) => locks.deleteOne({ _id }),
    close: () => client.close(),
  };
}
