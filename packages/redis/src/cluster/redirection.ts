/** A MOVED, ASK or TRYAGAIN reply from a cluster node. */
export interface Redirection {
  /** `moved` is permanent, `ask` applies to one command, and `later` means retry after a delay. */
  readonly kind: "moved" | "ask" | "later";
  /** The `host:port` that the target node announces. Empty for `later`. */
  readonly address: string;
}

export const LATER: Redirection = { kind: "later", address: "" };
const ELSEWHERE = /^(MOVED|ASK) \d+ (\S*)/;

/** Parses an error reply from the node at `address`. Returns undefined for other errors. */
export function redirectionOf(refusal: unknown, address: string): Redirection | undefined {
  const { message = "" } = (refusal ?? {}) as { readonly message?: string };
  if (message.startsWith("TRYAGAIN")) return LATER;
  const [, word, there = ""] = ELSEWHERE.exec(message) ?? [];
  if (word === undefined) return undefined;
  return { kind: word === "ASK" ? "ask" : "moved", address: withHost(there, address) };
}

/** Completes an address with an empty or unknown host, using the host of the queried node. */
export function withHost(address: string, queried: string): string {
  return /^\??:\d*$/.test(address)
    ? queried.slice(0, queried.lastIndexOf(":")) + address.slice(address.indexOf(":"))
    : address;
}
