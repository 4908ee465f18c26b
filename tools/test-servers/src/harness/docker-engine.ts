import { existsSync } from "node:fs";
import { type RequestOptions, request } from "node:http";
import { homedir, userInfo } from "node:os";
import { join } from "node:path";

/** Timeout for pinging an engine. If an engine hangs, every test process waits this long once. */
const PING_TIMEOUT_MS = 800;

/** The pending and successful pings. A second ping could time out while the first one's caller loads Testcontainers. */
const pings = new Map<string, Promise<boolean>>();

/**
 * Returns the address of a Docker engine that responds, or undefined.
 *
 * Pings the addresses that Testcontainers uses, without loading Testcontainers, which is slow. Engines behind TLS or
 * SSH are not detected.
 */
export async function findDockerEngine(): Promise<string | undefined> {
  const addresses = engineAddresses();
  const responded = await Promise.all(addresses.map(respondsOnce));
  return addresses.find((_address, index) => responded[index]);
}

async function respondsOnce(address: string): Promise<boolean> {
  const ping = pings.get(address) ?? responds(address);
  pings.set(address, ping);
  if (!(await ping)) pings.delete(address);
  return await ping;
}

/** Candidate engine addresses, in order of preference. */
export function engineAddresses(): readonly string[] {
  const named = process.env["DOCKER_HOST"];
  if (named) return [named];
  if (process.platform === "win32") return ["npipe:////./pipe/docker_engine"];
  const runtimeFolder = process.env["XDG_RUNTIME_DIR"];
  return [
    "/var/run/docker.sock",
    ...(runtimeFolder ? [join(runtimeFolder, "docker.sock")] : []),
    join(homedir(), ".docker", "run", "docker.sock"),
    join(homedir(), ".docker", "desktop", "docker.sock"),
    join("/run", "user", String(userInfo().uid), "docker.sock"),
  ]
    .filter((path) => existsSync(path))
    .map((path) => `unix://${path}`);
}

function requestOptions(address: string): RequestOptions | undefined {
  const socketPath = /^(?:unix|npipe):\/\/(.*)/.exec(address)?.[1];
  if (socketPath !== undefined) return { socketPath };
  if (!/^(tcp|http):\/\//.test(address)) return undefined;
  const { hostname, port } = new URL(address.replace(/^tcp:/, "http:"));
  return { host: hostname, port: port || 2375 };
}

function responds(address: string): Promise<boolean> {
  const options = requestOptions(address);
  if (options === undefined) return Promise.resolve(false);
  return new Promise((resolve) => {
    const signal = AbortSignal.timeout(PING_TIMEOUT_MS);
    const ping = request({ ...options, path: "/_ping", signal }, (response) => {
      response.resume();
      resolve(response.statusCode === 200);
    });
    ping.once("error", () => resolve(false));
    ping.end();
  });
}
