import { execFile } from "node:child_process";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { beforeAll, expect, test } from "vitest";
import { rootFolder } from "../../scripts/workspace.mjs";
import { findServer, serverKinds } from "../../tools/test-servers/dist/index.js";

/** Together, these backends use every container image. */
const BACKENDS = ["redis", "postgres-table", "mariadb", "mysql", "mongodb", "etcd", "zookeeper"];

const PROGRAM = fileURLToPath(new URL("container-program.mjs", import.meta.url));
const WITH_ENGINE = path.join(rootFolder, "tools", "test-servers", "docker", "with-engine.sh");
/** The exit code of `with-engine.sh` if it cannot start an engine. */
const NO_ENGINE = 69;
/** The first run builds the stand-in images. */
const BUILD_MS_MAX = 1_200_000;

/** The command that provides an engine. Empty if an engine is already running. */
let wrapper: readonly string[] = [];

beforeAll(async () => {
  const found = await findServer(serverKinds.redis);
  if (found.available && found.source === "docker") return;
  if (process.platform !== "linux" || process.env["HOLDFAST_SERVERS"] === "none") {
    throw new Error("NO DOCKER: no engine is in use, and none can be started.");
  }
  wrapper = [WITH_ENGINE];
  await run(["true"]).catch((error: { code: number; stderr: string }) => {
    throw error.code === NO_ENGINE ? new Error(`NO DOCKER: ${error.stderr}`) : error;
  });
}, BUILD_MS_MAX);

async function run(command: readonly string[]): Promise<string> {
  const [program = "", ...args] = [...wrapper, ...command];
  const env = { ...process.env, HOLDFAST_SERVERS: "docker" };
  return (await promisify(execFile)(program, args, { env })).stdout;
}

test.each(BACKENDS)("%s runs in containers, and its tokens rise over a restart", async (id) => {
  const { sources, before, after } = JSON.parse(await run([process.execPath, PROGRAM, id]));
  expect(new Set(sources)).toEqual(new Set(["docker"]));
  expect(BigInt(after)).toBeGreaterThan(BigInt(before));
});
