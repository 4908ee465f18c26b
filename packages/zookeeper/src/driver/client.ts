import type { Socket } from "node:net";
import { driverError, driverExport } from "@holdfast/core/provider";
import type { ResolvedServer } from "./servers.ts";

/** The driver represents 64-bit integers as big-endian buffers. */
export interface Stat {
  readonly czxid: Buffer;
  readonly mtime: Buffer;
  readonly version: number;
}

export type Callback<Value> = (
  error: { readonly code: number } | null | undefined,
  value: Value,
  stat: Stat,
) => void;
type Watcher = (event: { readonly path: string; readonly name: string }) => void;
type Create = [path: string, data: Buffer, acl: object[], flags: number, done: Callback<string>];

/** The parts of a `node-zookeeper-client` client that the adapter uses. */
export interface Client {
  connect(): void;
  close(): void;
  once(event: "connected" | "expired" | "authenticationFailed", listener: () => void): void;
  addAuthInfo(scheme: string, auth: Buffer): void;
  getSessionId(): Buffer;
  getSessionPassword(): Buffer;
  getSessionTimeout(): number;
  create(...values: Create): void;
  remove(path: string, done: Callback<void>): void;
  setData(path: string, data: Buffer, done: Callback<Stat>): void;
  getData(path: string, watcher: Watcher | undefined, done: Callback<Buffer | undefined>): void;
  getChildren(path: string, watcher: Watcher | undefined, done: Callback<string[]>): void;
  transaction(): {
    check(path: string): void;
    create(path: string, data: Buffer, acl: object[], flags: number): void;
    remove(path: string): void;
    commit(done: Callback<unknown>): void;
  };
  /** Undocumented, so the peer dependency lists exact versions. Only this file uses it. */
  readonly connectionManager: {
    readonly socket: Socket;
    readonly zxid: Buffer;
    readonly connectTimeoutHandler: NodeJS.Timeout;
    findNextServer(use: (server: ResolvedServer) => void): void;
    onSocketData(data: Buffer): void;
    queue(request: { toBuffer(): Buffer }, done: unknown): void;
  };
}

export interface SessionOptions {
  readonly sessionTimeout: number;
  readonly sessionId?: Buffer;
  readonly sessionPassword?: Buffer;
}

export interface Driver {
  createClient(hosts: string, options: SessionOptions): Client;
  readonly ACL: { readonly OPEN_ACL_UNSAFE: object[]; readonly CREATOR_ALL_ACL: object[] };
}

const CREATE_CONTAINER_OPCODE = 19;
/** A request starts with its length, its ID and its opcode. */
const OPCODE_OFFSET = 8;

/** Rejects with `CONFIG_INVALID` if the driver cannot be loaded. */
export async function loadDriver(): Promise<Driver> {
  try {
    // @ts-expect-error The driver has no type declarations.
    const module: unknown = await import("node-zookeeper-client");
    return { createClient: driverExport(module, "createClient"), ACL: driverExport(module, "ACL") };
  } catch (cause) {
    throw driverError("zookeeper", "node-zookeeper-client", cause);
  }
}

/**
 * Connects a client to one server and disables its reconnection, which would send queued requests before the
 * credentials and prepend a partial response to the new stream.
 *
 * The driver throws from its socket listener on error codes that it does not know. `onThrow` receives that code.
 */
export function connectOnce(
  client: Client,
  server: ResolvedServer,
  onThrow: (code?: number) => void,
): Socket {
  const manager = client.connectionManager;
  const { onSocketData } = manager;
  manager.findNextServer = (use) => {
    manager.findNextServer = () => undefined;
    use(server);
  };
  manager.onSocketData = (data) => {
    try {
      onSocketData.call(manager, data);
    } catch (error) {
      const [, code] = /Unknown code: (-\d+)/.exec(String(error)) ?? [];
      onThrow(code === undefined ? undefined : Number(code));
    }
  };
  client.connect();
  // The driver would give up after the session timeout, which can be shorter than `connectTimeoutMs`.
  clearTimeout(manager.connectTimeoutHandler);
  return manager.socket;
}

/** The driver predates container nodes. Their request differs from `create` only in its opcode. */
export function createContainer(client: Client, ...values: Create): void {
  const manager = client.connectionManager;
  const { queue } = manager;
  manager.queue = (request, done) => {
    manager.queue = queue;
    const { toBuffer } = request;
    request.toBuffer = () => {
      const bytes = toBuffer.call(request);
      bytes.writeInt32BE(CREATE_CONTAINER_OPCODE, OPCODE_OFFSET);
      return bytes;
    };
    manager.queue(request, done);
  };
  client.create(...values);
}

/**
 * The zxid in the header of the response whose callback is running. `FinalRequestProcessor` responds to a write before
 * it applies the next, so for `create` this is the node's `czxid`.
 */
export function responseZxid(client: Client): bigint {
  return client.connectionManager.zxid.readBigInt64BE();
}
