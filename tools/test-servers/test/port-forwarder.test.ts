import { once } from "node:events";
import { connect, createServer, type Socket } from "node:net";
import { text } from "node:stream/consumers";
import { expect, onTestFinished, test } from "vitest";
import { freePort } from "../src/harness/free-port.ts";
import { forwardPort } from "../src/harness/port-forwarder.ts";

const host = "127.0.0.1";

async function startForwarded(onConnection: (socket: Socket) => void) {
  const target = { host, port: await freePort() };
  const server = createServer({ allowHalfOpen: true }, onConnection);
  onTestFinished(() => void server.close());
  await once(server.listen(target), "listening");
  const port = await freePort();
  const forwarder = await forwardPort(port, target);
  onTestFinished(() => forwarder.close());
  return { port, target, forwarder };
}

test("a client receives the response after it has ended its request, and is refused after close", async () => {
  const { port, forwarder } = await startForwarded((socket) => socket.pipe(socket));
  expect(await text(connect({ host, port }).end("hello"))).toBe("hello");
  await forwarder.close();
  await expect(text(connect({ host, port }))).rejects.toMatchObject({ code: "ECONNREFUSED" });
});

test("a reset by the server reaches the client", async () => {
  const { port } = await startForwarded((socket) => {
    socket.once("data", () => socket.resetAndDestroy());
  });
  const client = connect({ host, port });
  client.write("hello");
  await expect(text(client)).rejects.toMatchObject({ code: "ECONNRESET" });
});

test("a port that is in use is reported", async () => {
  const { port, target } = await startForwarded((socket) => socket.destroy());
  await expect(forwardPort(port, target)).rejects.toThrow("already in use");
});
