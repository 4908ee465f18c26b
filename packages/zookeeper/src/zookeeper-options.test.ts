import { createLocks } from "@holdfast/core";
import { expect, test } from "vitest";
import { zookeeper } from "./index.ts";
import { lockNameOf, lockPath } from "./protocol/paths.ts";
import { settingsOf, type ZookeeperOptions } from "./zookeeper-options.ts";

test("parses hosts and joins the chroot with the prefix", () => {
  expect(settingsOf({ hosts: "a, [::1]:2182", chroot: "/app", prefix: "x/y" })).toMatchObject({
    servers: [
      { host: "a", port: 2181 },
      { host: "::1", port: 2182 },
    ],
    root: "/app/x/y",
  });
});

test("G-01 a long name is rejected under a prefix that Curator can share, and shortened under the default", async () => {
  const name = "n".repeat(256);
  // Neither call connects.
  const hosts = "127.0.0.1:1";
  await using shared = createLocks({ provider: zookeeper({ hosts, prefix: "locks/orders" }) });
  expect(() => shared.owned(name, "cart")).toThrow(RangeError);
  await using own = createLocks({ provider: zookeeper({ hosts, chroot: "/shop" }) });
  expect(own.owned(name, "cart").name).toHaveLength(244);
});

test.each([
  [{ hosts: [] }, "hosts must list"],
  [{ hosts: ["a", "b/app"] }, "entry 2 of hosts"],
  [{ hosts: "a,b/app", chroot: "/other" }, "differs from chroot"],
  [{ hosts: "user:secret@a" }, "entry 1 of hosts"],
  [{ hosts: "a:70000" }, "entry 1 of hosts"],
  [{ chroot: "app" }, "chroot must"],
  [{ prefix: "a/../b" }, "prefix must"],
  [{ prefix: "" }, "prefix must"],
  [{ auth: "user:secret" }, "auth must"],
  [{ acl: "creator" }, "requires credentials"],
  [{ commandTimeoutMs: 0 }, "commandTimeoutMs"],
  [{ tls: {} }, "unknown option"],
])("rejects the options %j", (options, message) => {
  const create = () => settingsOf({ hosts: "a", ...options } as ZookeeperOptions);
  expect(create).toThrow(message);
  expect(create).not.toThrow("secret");
});

test.each([
  ["orders:42 é.x", "orders:42 é.x"],
  ["a/b", "a%2Fb"],
  ["a%2Fb", "a%252Fb"],
  ["..", "%2E%2E"],
  ["\u{1f512}\ue000", "%F0%9F%94%92%EE%80%80"],
])("stores the name %s as %s", (name, segment) => {
  expect(lockPath("/locks", name)).toBe(`/locks/${segment}`);
  expect(lockNameOf(segment)).toBe(name);
});

test("hosts can be a connection string that ends with the chroot", () => {
  expect(settingsOf({ hosts: "a:2181,b:2181/apps/shop" })).toMatchObject({
    servers: [{ host: "a" }, { host: "b" }],
    root: "/apps/shop/holdfast",
  });
});
