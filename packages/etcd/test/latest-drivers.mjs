// The `latest` check runs this program in a project that has `holdfast` and the latest drivers. The provider aborts an
// opening socket through a private member of grpc-js. If that changes, a dead host delays a process's exit by minutes.
import assert from "node:assert/strict";
import { subscribe } from "node:diagnostics_channel";
import { once } from "node:events";
import { createServer } from "node:net";
import { test } from "node:test";
import { createLocks } from "holdfast";
import { etcd } from "holdfast/etcd";

test("close() aborts a socket that its host has not accepted", {
  timeout: 30_000,
}, async (context) => {
  const server = createServer().listen(0, "127.0.0.1");
  context.after(() => server.close());
  await once(server, "listening");
  const locks = createLocks({ provider: etcd({ hosts: `127.0.0.1:${server.address().port}` }) });
  const opened = new Promise((resolve) => {
    subscribe("net.client.socket", ({ socket }) => {
      // The socket never reports its connection, as if the host did not answer.
      const emit = socket.emit.bind(socket);
      socket.emit = (event, ...values) => event !== "connect" && emit(event, ...values);
      resolve(socket);
    });
  });
  const refused = assert.rejects(locks.acquire("job"));
  const socket = await opened;
  const closed = new Promise((resolve) => socket.once("close", resolve));
  context.after(() => socket.destroy());
  await locks.close();
  await Promise.all([refused, closed]);
});
