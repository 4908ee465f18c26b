import { offerAdapter } from "@holdfast/core/provider";
import { loadDriver } from "./dynamodb-client.ts";
import { dynamodb } from "./dynamodb-provider.ts";

export type { DynamodbClient, DynamodbOptions } from "./dynamodb-options.ts";
export { dynamodb } from "./dynamodb-provider.ts";

// Lets `connectLocks` find this adapter in a bundle, where it cannot resolve the package.
offerAdapter("@holdfast/dynamodb", { dynamodb, loadDriver });
