import { once } from "node:events";
import { type IncomingMessage, request as requestPlainly } from "node:http";
import { request as requestSecurely } from "node:https";
import { text } from "node:stream/consumers";
import type { ServerAddress } from "../harness/launch-plan.ts";

/** A TLS client's CA, certificate and key, in PEM format. */
export interface EtcdTrust {
  readonly ca: string;
  readonly cert: string;
  readonly key: string;
}

export interface EtcdRequestOptions {
  readonly timeoutMs: number;
  readonly body?: object;
  readonly trust?: EtcdTrust | undefined;
}

/**
 * Sends an HTTP request to etcd on a new connection and returns the response body. With `body`, it posts to the JSON
 * gateway of a gRPC method. Rejects unless the status is 200.
 */
export async function requestEtcd(
  { host, port }: ServerAddress,
  path: string,
  { timeoutMs, body, trust }: EtcdRequestOptions,
): Promise<string> {
  const signal = AbortSignal.timeout(timeoutMs);
  const method = body === undefined ? "GET" : "POST";
  const options = { host, port, path, method, agent: false as const, signal };
  const request = trust ? requestSecurely({ ...options, ...trust }) : requestPlainly(options);
  request.end(body === undefined ? undefined : JSON.stringify(body));
  const [response] = (await once(request, "response")) as [IncomingMessage];
  const content = await text(response);
  if (response.statusCode === 200) return content;
  throw new Error(`etcd responded to ${path} with ${response.statusCode}: ${content}`);
}
