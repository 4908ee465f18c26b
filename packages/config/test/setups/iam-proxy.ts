import { once } from "node:events";
import { createServer, request } from "node:http";
import { buffer } from "node:stream/consumers";
import type { ServerAddress } from "@holdfast/test-servers";

interface Statement {
  readonly Action: readonly string[];
  readonly Resource: string;
}

/** Enforces an IAM policy in front of dynalite, which allows every request. */
export interface IamProxy extends AsyncDisposable {
  readonly port: number;
  /** The statements that allow requests. Only the access key `dummy` is valid. */
  readonly statements: Statement[];
}

/** With `keyArn`, items are encrypted with that customer managed key. */
export async function startIamProxy(target: ServerAddress, keyArn?: string): Promise<IamProxy> {
  const statements: Statement[] = [];
  const allows = (action: string, arn: string): boolean =>
    statements.some(
      ({ Action, Resource }) =>
        Action.includes(action) && new RegExp(`^${Resource.replaceAll("*", "[^:]*")}$`).test(arn),
    );
  function denialOf(authorization: string, operation: string, table: string): object | undefined {
    if (!authorization.includes("Credential=dummy/"))
      return { __type: "UnrecognizedClientException" };
    const denied = { __type: "AccessDeniedException" };
    if (!allows(`dynamodb:${operation}`, `arn:aws:dynamodb:local:123456789012:table/${table}`))
      return denied;
    if (keyArn === undefined || !operation.endsWith("Item") || allows("kms:Decrypt", keyArn))
      return undefined;
    return { ...denied, message: "KMS key access denied error" };
  }
  const server = createServer(async (incoming, response) => {
    const { method, headers } = incoming;
    const body = await buffer(incoming);
    const [, operation = ""] = String(headers["x-amz-target"]).split(".");
    const denial = denialOf(
      headers.authorization ?? "",
      operation,
      JSON.parse(`${body}`).TableName,
    );
    if (denial !== undefined) {
      response.writeHead(400).end(JSON.stringify(denial));
      return;
    }
    request({ ...target, method, headers, agent: false }, (upstream) => {
      upstream.pipe(response.writeHead(Number(upstream.statusCode), upstream.headers));
    })
      .on("error", () => response.destroy())
      .end(body);
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  return {
    port: Object(server.address()).port,
    statements,
    [Symbol.asyncDispose]: async () => void server.close(),
  };
}
