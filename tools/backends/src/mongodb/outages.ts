import { type MongodbReplicaSet, type MongodbServer, until } from "@holdfast/test-servers";
import type { Deployment } from "../fixture.ts";
import {
  ACCOUNT,
  type Footprint,
  largestFootprint,
  type OutageProfile,
  type SharedClient,
  withAccount,
} from "../outage-profile.ts";

export type MongodbDeployment = Deployment<MongodbServer> & Pick<MongodbReplicaSet, "primary">;

interface Operation {
  readonly active?: boolean;
  readonly command?: object;
  readonly clientMetadata?: { readonly driver?: { readonly name?: string } };
}

/** Longer than any outage. */
const STEP_DOWN_SECONDS = 600;

export const mongodbOutages: OutageProfile<MongodbDeployment> = {
  limits: {
    footprint: { connections: 8, requests: 4 },
    replacementsPerMinute: 48,
  },
  footprint: ({ servers }) => largestFootprint(servers, footprintOn),
  async prepare(id, { servers, url }) {
    const server = servers[0] as MongodbServer;
    if (id === "blocked") {
      return {
        begin: () => server.command({ fsync: 1, lock: true }),
        end: () => server.command({ fsyncUnlock: 1 }),
      };
    }
    if (id === "read-only") {
      return {
        begin: () => server.command({ replSetStepDown: STEP_DOWN_SECONDS, force: true }),
        async end() {
          await server.command({ replSetFreeze: 0 });
          await until("the server is primary again", async () => {
            return (await server.command({ hello: 1 }))["isWritablePrimary"];
          });
        },
      };
    }
    const create = () =>
      server.command({ createUser: ACCOUNT.user, pwd: ACCOUNT.password, roles: ["root"] });
    await create();
    return {
      url: `${withAccount(url)}&authSource=admin`,
      // The server runs without `--auth`, so it checks the account only when a client logs in.
      needsReset: true,
      begin: () => server.command({ dropUser: ACCOUNT.user }),
      end: create,
    };
  },
  members: {
    leader: (deployment) => deployment.primary(),
    successor: (deployment, leader) => deployment.primary(leader),
    async follower(deployment) {
      const primary = await deployment.primary();
      return deployment.servers.find((member) => member !== primary) as MongodbServer;
    },
  },
  shareClient,
  sharesConnections: true,
};

async function shareClient(url: string): Promise<SharedClient> {
  const { mongodb } = await import("@holdfast/mongodb");
  const { MongoClient } = await import("mongodb");
  const client = await MongoClient.connect(url);
  return {
    provider: mongodb({ client }),
    use: () => client.db().command({ ping: 1 }),
    [Symbol.asyncDispose]: () => client.close(),
  };
}

async function footprintOn(server: MongodbServer): Promise<Footprint> {
  const { inprog } = await server.command({ currentOp: 1, $all: true });
  const clients = (inprog as readonly Operation[]).filter(({ clientMetadata }) =>
    clientMetadata?.driver?.name?.startsWith("nodejs"),
  );
  const requests = clients.filter(
    ({ active, command = {} }) =>
      active && !["hello", "ismaster", "currentOp"].some((name) => name in command),
  );
  // This probe has two connections: one for the command, and the driver's monitor.
  return { connections: Math.max(0, clients.length - 2), requests: requests.length };
}
