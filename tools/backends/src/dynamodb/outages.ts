import type { DynaliteServer } from "@holdfast/test-servers";
import type { Deployment } from "../fixture.ts";
import { largestFootprint, type OutageProfile, type SharedClient } from "../outage-profile.ts";

/** The response with which DynamoDB rejects a request. */
export function rejection(name: string): { readonly status: number; readonly body: object } {
  return { status: 400, body: { __type: `com.amazonaws.dynamodb.v20120810#${name}` } };
}

const BEHAVIORS = {
  blocked: { isBlocked: true },
  revoked: { replies: { "*": rejection("UnrecognizedClientException") } },
  // DynamoDB has no read-only mode. Exhausted write capacity has the same effect.
  "read-only": { replies: { UpdateItem: rejection("ProvisionedThroughputExceededException") } },
};

export const dynamodbOutages: OutageProfile<Deployment<DynaliteServer>> = {
  limits: {
    footprint: { connections: 32, requests: 32 },
    replacementsPerMinute: 160,
  },
  footprint: ({ servers }) => largestFootprint(servers, (server) => server.statistics()),
  async prepare(id, { servers }) {
    const server = servers[0] as DynaliteServer;
    return {
      blocksEveryRequest: id === "blocked",
      begin: () => server.behave(BEHAVIORS[id]),
      end: () => server.behave(),
    };
  },
  shareClient,
  sharesConnections: true,
};

async function shareClient(url: string): Promise<SharedClient> {
  const { dynamodb } = await import("@holdfast/dynamodb");
  const { DynamoDBClient, ListTablesCommand } = await import("@aws-sdk/client-dynamodb");
  const { username, password, searchParams } = new URL(url);
  const client = new DynamoDBClient({
    region: String(searchParams.get("region")),
    endpoint: String(searchParams.get("endpoint")),
    credentials: { accessKeyId: username, secretAccessKey: password },
  });
  return {
    provider: dynamodb({ client }),
    use: () => client.send(new ListTablesCommand()),
    [Symbol.asyncDispose]: async () => client.destroy(),
  };
}
