import { Socket, type TcpSocketConnectOpts } from "node:net";

/** The relay's loopback port for each `host:port` of a server. */
export type Routes = Readonly<Record<string, number>>;

const ports = new Map<string, number>();
const { connect } = Socket.prototype;

/**
 * Sends every TCP connection of this process through the relay. Rewriting URLs would not be enough, because Sentinel,
 * Cluster and MongoDB drivers discover addresses, and TLS verifies host names. A connection without a route fails, so
 * that no driver is measured without the latency. Without `routes`, connections are direct again.
 */
export function routeConnections(routes: Routes | undefined, onRouted?: () => void): void {
  if (routes === undefined) {
    Socket.prototype.connect = connect;
    return;
  }
  for (const [address, port] of Object.entries(routes)) ports.set(address, port);
  Socket.prototype.connect = function (this: Socket, ...given: unknown[]): Socket {
    // `net.connect` passes its arguments as one array.
    const args = given.flat();
    const options = optionsOf(args);
    const address = `${options.host ?? "localhost"}:${options.port}`.toLowerCase();
    const port = ports.get(address);
    if (port === undefined) {
      throw new Error(
        `--latency cannot delay the connection to ${address}, which is not a server of this run; name the server's own host and port in --url`,
      );
    }
    onRouted?.();
    const listener = args.find((arg) => typeof arg === "function");
    return Reflect.apply(connect, this, [{ ...options, host: "127.0.0.1", port }, listener]);
  };
}

/** Allows undelayed connections to a scenario's own service on a loopback port. */
export function routeDirectly(url: string): void {
  const { host, port } = new URL(url);
  ports.set(host, Number(port));
}

function optionsOf([first, second]: readonly unknown[]): TcpSocketConnectOpts {
  if (typeof first === "object") return first as TcpSocketConnectOpts;
  return { port: Number(first), ...(typeof second === "string" && { host: second }) };
}
