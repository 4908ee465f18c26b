import { once } from "node:events";
import { type IncomingMessage, request } from "node:http";
import { text } from "node:stream/consumers";
import type { ProbeClient } from "./probe-client.ts";

const TIMEOUT_MS = 600;
const base64 = (plain: string): string => Buffer.from(plain).toString("base64");

/** Writes a key on a new connection. The write needs a majority of the members. */
export class EtcdProbeClient implements ProbeClient {
  readonly #at: { readonly host: string; readonly port: number };

  constructor(at: { readonly host: string; readonly port: number }) {
    this.#at = at;
  }

  async send(): Promise<undefined> {
    const signal = AbortSignal.timeout(TIMEOUT_MS);
    const options = { ...this.#at, path: "/v3/kv/put", method: "POST", agent: false as const };
    const outgoing = request({ ...options, signal });
    outgoing.end(JSON.stringify({ key: base64("probe"), value: base64("probed") }));
    const [response] = (await once(outgoing, "response")) as [IncomingMessage];
    const body = await text(response);
    if (response.statusCode !== 200) throw new Error(body);
  }

  close(): Promise<void> {
    return Promise.resolve();
  }
}
