import { connect, createServer, type Socket } from "node:net";

/** Usage: port-forwarder-main.ts PORT TARGET_HOST TARGET_PORT. `port-forwarder.ts` starts this program. */
const [port, host, targetPort] = process.argv.slice(2);
const OPTIONS = { allowHalfOpen: true, noDelay: true };

function relay(from: Socket, to: Socket): void {
  from.pipe(to);
  from.on("error", () => {
    // libuv refuses a reset during shutdown, and Node then leaks the handle.
    if (to.writableEnded || to.connecting) to.destroy();
    else if (!to.destroyed) to.resetAndDestroy();
  });
}

const server = createServer(OPTIONS, (client) => {
  const target = connect({ ...OPTIONS, host, port: Number(targetPort) });
  relay(client, target);
  relay(target, client);
});
server.on("error", (error) => process.send?.(error.message));
server.listen({ host: "127.0.0.1", port: Number(port) }, () => process.send?.("listening"));
process.on("disconnect", () => process.exit());
