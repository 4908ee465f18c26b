import { spawnSync } from "node:child_process";
import type { ContainerRuntimeClient } from "testcontainers";

const REMOVE_TIMEOUT_MS = 5_000;

const SCRIPT = `
  const { options, path } = JSON.parse(process.argv[1]);
  require("node:http").request({ ...options, path, method: "DELETE" }).on("error", () => {}).end();
`;

/**
 * Deletes a Docker resource from an `exit` handler. Asynchronous code cannot run there, so a child process sends the
 * request. Testcontainers' reaper would also delete the resource, but it may be disabled.
 */
export function removeAtExit(client: ContainerRuntimeClient, path: string): void {
  const { socketPath, host, port } = client.container.dockerode.modem as {
    readonly socketPath?: string;
    readonly host?: string;
    readonly port?: number | string;
  };
  const options = socketPath ? { socketPath } : { host, port };
  spawnSync(process.execPath, ["-e", SCRIPT, JSON.stringify({ options, path })], {
    stdio: "ignore",
    timeout: REMOVE_TIMEOUT_MS,
  });
}
