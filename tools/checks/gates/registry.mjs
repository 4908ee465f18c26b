import { fork } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { createServer } from "node:net";
import path from "node:path";
import { cacheFolder, writeJson } from "../../../scripts/workspace.mjs";
import { npmInstall } from "./npm-install.mjs";

/** Installed on demand, because only this check needs it. */
const VERDACCIO = "verdaccio@6.10.4";
const START_MS_MAX = 60_000;

/**
 * Shared, because two concurrent checks would otherwise install into the same folder.
 *
 * @type {Promise<string> | undefined}
 */
let installing;

/**
 * Starts an empty Verdaccio on loopback. It has no uplink, so nothing leaves the machine.
 *
 * @param {string} folder For its configuration and storage.
 */
export async function startRegistry(folder) {
  installing ??= installVerdaccio();
  const program = await installing;
  const listen = `127.0.0.1:${await freePort()}`;
  const config = path.join(folder, "verdaccio.yaml");
  const packages = { "**": { access: "$all", publish: "$all" } };
  writeJson(config, { listen, storage: "storage", packages, web: { enable: false } });
  const child = fork(program, ["--config", config], { stdio: ["ignore", "ignore", 2, "ipc"] });
  await once(child, "message", { signal: AbortSignal.timeout(START_MS_MAX) }).catch((cause) => {
    child.kill();
    throw new Error("Verdaccio did not start", { cause });
  });
  return {
    url: `http://${listen}/`,
    // npm does not publish without a token. Its usual cache may hold an earlier run's packages.
    flags: [`--//${listen}/:_authToken=anonymous`, `--cache=${path.join(folder, "cache")}`],
    stop: () => child.kill(),
  };
}

async function installVerdaccio() {
  const home = path.join(cacheFolder, VERDACCIO);
  const program = path.join(home, "node_modules", "verdaccio", "bin", "verdaccio");
  if (!existsSync(program)) {
    writeJson(path.join(home, "package.json"), { private: true });
    await npmInstall([VERDACCIO], home);
  }
  return program;
}

/** A loopback port that was free a moment ago. */
export async function freePort() {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = /** @type {import("node:net").AddressInfo} */ (server.address());
  await once(server.close(), "close");
  return port;
}
