import { driverError, driverExport } from "@holdfast/core/provider";

export type Operation =
  | "CreateTable"
  | "DescribeTable"
  | "DescribeTimeToLive"
  | "GetItem"
  | "Scan"
  | "UpdateItem"
  | "UpdateTimeToLive";

/** One HTTP exchange, as the innermost middleware sees it. */
export type Handler = (request: unknown) => Promise<{
  readonly response: {
    readonly statusCode: number;
    readonly headers: Readonly<Record<string, string | undefined>>;
  };
}>;

/** The parts of the SDK that this package uses, declared here so that its types do not depend on the SDK. */
interface Command {
  readonly middlewareStack: { add(middleware: (next: Handler) => Handler, options: object): void };
}

export interface Client {
  /** `credentials` is a function that caches its result. */
  readonly config?: { readonly credentials: unknown };
  send(command: Command, options: { readonly abortSignal: AbortSignal }): Promise<unknown>;
  destroy(): void;
}

export interface Driver {
  createClient(configuration: object): Client;
  createCommand(operation: Operation, input: object): Command;
}

/** Rejects with `CONFIG_INVALID` if the SDK cannot be loaded. */
export async function loadDriver(): Promise<Driver> {
  try {
    const sdk = await import("@aws-sdk/client-dynamodb");
    const DynamoDBClient = driverExport<new (options: object) => Client>(sdk, "DynamoDBClient");
    return {
      createClient: (configuration) => new DynamoDBClient(configuration),
      createCommand: (operation, input) =>
        new (driverExport<new (input: object) => Command>(sdk, `${operation}Command`))(input),
    };
  } catch (cause) {
    throw driverError("dynamodb", "@aws-sdk/client-dynamodb", cause);
  }
}
