import { once } from "node:events";
import { connect, type Socket } from "node:net";
import { Worker } from "node:worker_threads";

/** Linux queues one connection more than the backlog. */
const QUEUED_COUNT = 2;
/** Blocks its thread, because Node.js would otherwise accept every connection. */
const LISTENER = `
  const { parentPort } = require("node:worker_threads");
  const server = require("node:net").createServer();
  server.listen({ host: "127.0.0.1", port: 0, backlog: 1 }, () => {
    parentPort.postMessage(server.address().port);
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
  });`;

export interface DeadAddress extends AsyncDisposable {
  /** `host:port` */
  readonly address: string;
}

/** Opens an address that behaves like a host that is switched off: Linux drops every SYN to a full backlog. */
export async function openDeadAddress(): Promise<DeadAddress> {
  const listener = new Worker(LISTENER, { eval: true, execArgv: [] });
  const [port] = await once(listener, "message");
  const queued: Socket[] = [];
  while (queued.length < QUEUED_COUNT) {
    const socket = connect(port, "127.0.0.1");
    queued.push(socket);
    await once(socket, "connect");
  }
  return {
    address: `127.0.0.1:${port}`,
    async [Symbol.asyncDispose]() {
      for (const socket of queued) socket.destroy();
      await listener.terminate();
    },
  };
}
