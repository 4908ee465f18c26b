import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { createLocks } from "@holdfast/core";
import { startEtcd, until } from "@holdfast/test-servers";
import { expect, test } from "vitest";
import { etcd } from "../src/index.ts";
import { EtcdContents } from "./etcd-contents.ts";

const PROGRAM = `
  import { createLocks } from "@holdfast/core";
  import { etcd } from "@holdfast/etcd";
  const open = () => createLocks({ provider: etcd({ hosts: process.env.ETCD_URL }) });
  const [first, second] = [open(), open()];
  const lease = await first.acquire("a");
  // Connect first, so that the next call does not time out on a loaded machine.
  await second.tryAcquire("a");
  const waiting = second.acquire("a", { waitMs: 200 }).catch((error) => error.code);
  console.log(await waiting);
  await lease.renew();
  const brief = await second.acquire("b", { renew: false });
  await Promise.all([lease.release(), brief.release()]);
  await Promise.all([first.close(), second.close()]);
`;
const RUN_MS_MAX = 20_000;

test("G-09 after closing nothing keeps the process alive, and nothing is left on the server", async () => {
  await using server = await startEtcd();
  const words = ["--input-type=module", "--unhandled-rejections=strict", "--eval", PROGRAM];
  const env = { ...process.env, ETCD_URL: server.url };
  const cwd = new URL("..", import.meta.url);
  const options = { env, cwd, timeout: RUN_MS_MAX };
  const { stdout } = await promisify(execFile)(process.execPath, words, options);
  expect(stdout).toBe("WAIT_TIMEOUT\n");
  const contents = new EtcdContents(server);
  expect([await contents.keys(), await contents.leases()]).toEqual([[], []]);
  await until("no watcher is left", async () => (await contents.watchers()) === 0);
});

const UNCAUGHT_TIMEOUT = `
  import { createLocks } from "@holdfast/core";
  import { etcd } from "@holdfast/etcd";
  const locks = createLocks({ provider: etcd({ hosts: process.env.ETCD_URL }), ttlMs: 60_000 });
  await locks.tryAcquire("a");
  await locks.using("a", () => {}, { waitMs: 2_000 });
`;

test("G-09 a process that ends on an uncaught WAIT_TIMEOUT has left the queue", async () => {
  await using server = await startEtcd();
  await using locks = createLocks({ provider: etcd({ hosts: server.url }) });
  const lease = await locks.acquire("a");
  const args = ["--input-type=module", "--eval", UNCAUGHT_TIMEOUT];
  const env = { ...process.env, ETCD_URL: server.url };
  const options = { env, cwd: new URL("..", import.meta.url), timeout: RUN_MS_MAX };
  await expect(promisify(execFile)(process.execPath, args, options)).rejects.toThrow(
    "WAIT_TIMEOUT",
  );
  await lease.release();
  expect(await locks.using("a", () => "ran", { waitMs: 5_000 })).toBe("ran");
});

/** The clients share one connection. `second` closes inside a response, while frames are still unsent. */
const CLOSING_IN_A_RESPONSE = `
  import { createLocks } from "@holdfast/core";
  import { etcd } from "@holdfast/etcd";
  const open = () => createLocks({ provider: etcd({ hosts: process.env.ETCD_URL }) });
  const [holder, first, second] = [open(), open(), open()];
  const lease = await holder.acquire("a");
  await Promise.all([first, second].map((locks) => locks.using("connect", () => {})));
  await Promise.allSettled([first, second].map((locks) => locks.acquire("a", { waitMs: 300 })));
  await new Promise((resolve) => setTimeout(resolve, 100));
  const closed = [holder.inspect("free").then(() => second.close())];
  for (let turn = 0; turn < 50; turn += 1) await undefined;
  closed.push(first.close());
  for (let turn = 0; turn < 6; turn += 1) await new Promise(process.nextTick);
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 100);
  await Promise.all(closed);
  console.log(await lease.release());
  await holder.close();
`;

test("closing two clients together does not freeze the process", async ({ skip }) => {
  skip(process.platform !== "linux", "needs Linux");
  await using server = await startEtcd();
  // The failure is a native loop that allocates without bound, so limit the memory to 1 GB.
  const limited = ["-c", 'ulimit -c 0; ulimit -d 1000000; exec "$@"', "sh", process.execPath];
  const args = [...limited, "--input-type=module", "--eval", CLOSING_IN_A_RESPONSE];
  const env = { ...process.env, ETCD_URL: server.url };
  const options = { env, cwd: new URL("..", import.meta.url), timeout: RUN_MS_MAX };
  expect((await promisify(execFile)("sh", args, options)).stdout).toBe("released\n");
});
