import { startEtcd, until } from "@holdfast/test-servers";
import { Etcd3 } from "etcd3";
import { expect, test } from "vitest";
import { WatchStream } from "../src/driver/watch-stream.ts";

test("G-07 a waiter reads again if its last read is older than the watcher's start revision", async () => {
  await using server = await startEtcd();
  const client = new Etcd3({ hosts: server.url });
  const before = (await client.put("key").value("").exec()).header.revision;
  await client.delete().key("key");
  const after = (await client.put("key").value("").exec()).header.revision;
  const stream = new WatchStream(Promise.resolve(client));
  const hints: string[] = [];
  stream.watch({ key: Buffer.from("key") }, String(BigInt(after) + 1n), () => hints.push("later"));
  stream.watch({ key: Buffer.from("key") }, String(BigInt(before) + 1n), (deleted) => {
    hints.push(`earlier, ${deleted ? "deleted" : "look"}`);
  });
  await until("the earlier one is told", () => hints.length > 0);
  expect(hints).toEqual(["earlier, look"]);
  stream.end();
  client.close();
});

test("G-07 of the listeners of an urgent watcher, only those with skipped revisions read again", async () => {
  await using server = await startEtcd();
  const client = new Etcd3({ hosts: server.url });
  const put = async (): Promise<bigint> =>
    BigInt((await client.put("key").value("").exec()).header.revision);
  const [, current] = [await put(), await put()];
  const stream = new WatchStream(Promise.resolve(client));
  const hints: string[] = [];
  const listen = (label: string, readRevision: bigint): void => {
    const keys = { key: Buffer.from("key"), isUrgent: true };
    stream.watch(keys, String(readRevision + 1n), (deleted) => {
      hints.push(`${label}: ${deleted ? "deleted" : "reread"}`);
    });
  };
  listen("outdated", current - 1n);
  listen("current", current);
  // A lagging member starts the watcher before the revision that a listener has read.
  listen("ahead", current + 2n);
  await until("the watcher has started", () => hints.length > 0);
  listen("outdated and late", current - 1n);
  await client.delete().key("key");
  await put();
  await client.delete().key("key");
  await until("both deletions are reported", () => hints.includes("ahead: deleted"));
  expect(hints).toEqual([
    "outdated: reread",
    "outdated and late: reread",
    "current: deleted",
    "current: deleted",
    "ahead: deleted",
  ]);
  stream.end();
  client.close();
});
