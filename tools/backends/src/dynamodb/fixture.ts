import { type DynaliteServer, dynaliteKind, startDynalite } from "@holdfast/test-servers";
import { holdfastStrategy, urlOf } from "../bench/holdfast-strategy.ts";
import { serviceTargets } from "../bench/table-strategies.ts";
import type { Fault } from "../chaos/fault.ts";
import { openProvider } from "../connect.ts";
import { type BackendFixture, type Deployment, deploymentOf } from "../fixture.ts";
import { dynamodbOutages, rejection } from "./outages.ts";

const id = "dynamodb";

const throttled: Fault<Deployment<DynaliteServer>> = {
  id: "table-throttled",
  about: "the table rejects updates for up to the longest TTL",
  async inflict({ deployment, random, ttlMsMax, sleep }) {
    const [server] = deployment.servers;
    const reply = rejection("ProvisionedThroughputExceededException");
    await server?.behave({ replies: { UpdateItem: reply } });
    await sleep(random.between(0, ttlMsMax));
    await server?.behave();
  },
};

export const fixture: BackendFixture<Deployment<DynaliteServer>> = {
  id,
  title: "DynamoDB",
  programs: [dynaliteKind],
  suite: "test:all",
  async start() {
    const server = await startDynalite();
    const { endpoint, region } = server.clientOptions();
    const url = `dynamodb://dummy:dummy@holdfast_locks?region=${region}&endpoint=${endpoint}`;
    await createTable(url);
    return deploymentOf(url, [server]);
  },
  outages: dynamodbOutages,
  bench: {
    strategies: [
      holdfastStrategy({
        id,
        about: "Holdfast on DynamoDB, emulated by dynalite",
        backend: id,
        abilities: { waitsWithoutPolling: false },
        comparedWith: [],
        packageName: "@holdfast/dynamodb",
        cliUrl: urlOf,
      }),
    ],
    packages: ["@aws-sdk/client-dynamodb"],
    workload: {
      remains: "an idle item for each name remains until the table's Time to Live deletes it",
    },
    traits: {
      title: "DynamoDB (dynalite)",
      failoverRisk: "no, unless server clocks differ",
      url: "dynamodb://TABLE?region=REGION",
    },
    // Every third cycle compacts the item. The mean is 2.33 requests, but up to 2.5 in a slice with few cycles.
    targets: serviceTargets(id, 2.5),
    calls: async (server) => new Map(Object.entries((await server.statistics()).calls)),
  },
  chaos: {
    about: "DynamoDB, emulated by dynalite",
    ttlsMs: [1_000, 2_000, 3_000],
    // A lease that is not released ends up to two seconds late, and waiters poll every 600 ms.
    check: { wakeUpMs: 5_600, crashHandOffMs: 5_600, availableMs: 5_000, settleMs: 8_000 },
    faults: [throttled],
  },
};

async function createTable(url: string): Promise<void> {
  const { createLocks } = await import("@holdfast/core");
  const provider = await openProvider(`${url}&createTable=true&commandTimeoutMs=30000`);
  await using locks = createLocks({ provider });
  await locks.using("create-table", () => undefined);
}
