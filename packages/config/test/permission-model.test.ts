import { execFile } from "node:child_process";
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { promisify } from "node:util";
import { afterAll, describe, expect, test } from "vitest";

const folder = realpathSync(mkdtempSync(path.join(tmpdir(), "holdfast-permissions-")));
afterAll(() => rmSync(folder, { recursive: true }));

const READ_PACKAGES = `--allow-fs-read=${path.resolve(import.meta.dirname, "../../..")}`;
const READ_ALL = "--allow-fs-read=*";

/** Runs `call` in a process that has only the given permissions. Returns its result, or its error's code and message. */
async function outcomeOf(call: string, flags: readonly string[]): Promise<string> {
  const program = `import { connectLocks } from "${new URL("../dist/index.js", import.meta.url)}";
    console.log(await (async () => ${call})().catch(({ code, message }) => code + " " + message));
    process.exit();`;
  const args = ["--permission", ...flags, "--input-type=module", "-e", program];
  const { stdout } = await promisify(execFile)(process.execPath, args, { cwd: folder, env: {} });
  return stdout.trim();
}

/** `lead` outlasts every outage, so only a permanent fault ends it before its signal. */
function lead(config: unknown): string {
  const options = "{ signal: AbortSignal.timeout(20_000) }";
  return `(await connectLocks(${JSON.stringify(config)})).lead("a", () => "led", ${options})`;
}

function kubeconfig(host: string): string {
  const file = path.join(folder, `${host}.json`);
  const config = {
    clusters: [{ name: "test", cluster: { server: `https://${host}:1` } }],
    users: [{ name: "test", user: { token: "token" } }],
    contexts: [{ name: "test", context: { cluster: "test", user: "test" } }],
    "current-context": "test",
  };
  writeFileSync(file, JSON.stringify(config));
  return file;
}

// Node.js denies the connection to an address, and the lookup of a name.
describe.each(["127.0.0.1", "localhost"])("without --allow-net, for the host %s", (host) => {
  test.each(
    Object.entries({
      ioredis: `redis://${host}:1?driver=ioredis`,
      "node-redis": `redis://${host}:1?driver=redis`,
      Sentinel: `redis+sentinel://${host}:1/main`,
      Cluster: `redis+cluster://${host}:1`,
      Redlock: `redlock://${host}:1,${host}:2,${host}:3`,
      "advisory locks": `postgres://app@${host}:1/app`,
      "the PostgreSQL table": `postgres+table://app@${host}:1/app`,
      MySQL: `mysql://app@${host}:1/app`,
      MongoDB: `mongodb://${host}:1/app?connectTimeoutMs=1000`,
      DynamoDB: `dynamodb://id:secret@locks?region=eu-west-1&endpoint=http://${host}:1`,
      etcd: `etcd://${host}:1`,
      ZooKeeper: `zookeeper://${host}:1`,
      Kubernetes: `kubernetes://app?kubeconfig=${kubeconfig(host)}`,
    }),
  )("lead on %s rejects and names the flag", async (_backend, url) => {
    expect(await outcomeOf(lead(url), [READ_ALL])).toMatch(/^BACKEND_REJECTED .*--allow-net/s);
  });
});

test.each([
  ["the search", "connectLocks()"],
  ["configFile", 'connectLocks(undefined, { configFile: "holdfast.config.json" })'],
])("%s names the folder of the configuration if only its file is readable", async (_, call) => {
  const file = path.join(folder, "holdfast.config.json");
  writeFileSync(file, '{ "url": "memory:" }');
  const outcome = await outcomeOf(call, [READ_PACKAGES, `--allow-fs-read=${file}`]);
  expect(outcome).toMatch(/^CONFIG_INVALID .*--allow-fs-read for that folder/);
  expect(outcome).toContain(`in ${folder}:`);
});

test("file locks name their folder and each missing flag, and work with both", async () => {
  const root = path.join(folder, "locks");
  mkdirSync(root);
  const call = `(await connectLocks(${JSON.stringify({ url: "file:", folder: root })})).using("a", () => "ran")`;
  const [read, write] = [`--allow-fs-read=${root}`, `--allow-fs-write=${root}`];
  expect(await outcomeOf(call, [READ_PACKAGES, read])).toContain(`--allow-fs-write for ${root}`);
  expect(await outcomeOf(call, [READ_PACKAGES, write])).toContain(`--allow-fs-read for ${root}`);
  expect(await outcomeOf(call, [READ_PACKAGES, read, write])).toBe("ran");
});
