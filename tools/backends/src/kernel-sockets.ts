import { existsSync, readFileSync } from "node:fs";
import type { ServerAddress } from "@holdfast/test-servers";

/** Java opens IPv6 sockets even for IPv4 addresses. */
const TABLES = ["/proc/net/tcp", "/proc/net/tcp6"];
const ESTABLISHED = "01";
const CLOSE_WAIT = "08";

/** The server's side of its TCP connections, including those that it has not accepted yet. */
export interface Sockets {
  readonly open: number;
  /** Closed by the client, but not by the server. */
  readonly abandoned: number;
}

/** Reads the kernel's socket table, which works while the server is paused. Undefined except on Linux. */
export function socketsOf({ port }: ServerAddress): Sockets | undefined {
  const tables = TABLES.filter(existsSync).map((path) => readFileSync(path, "latin1"));
  if (tables.length === 0) return undefined;
  const localPort = port.toString(16).toUpperCase().padStart(4, "0");
  const row = new RegExp(`^ *\\d+: \\w+:${localPort} (\\S+) (\\w\\w) `, "gm");
  // The table is not a snapshot, so a row can appear twice.
  const stateByPeer = new Map(
    [...tables.join("").matchAll(row)].map(([, peer, state]) => [peer, state]),
  );
  const countOf = (state: string) =>
    [...stateByPeer.values()].filter((one) => one === state).length;
  return { open: countOf(ESTABLISHED), abandoned: countOf(CLOSE_WAIT) };
}
