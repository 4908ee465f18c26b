import type { LockProvider } from "@holdfast/core";
import type { BackendKind } from "./backend-kind.ts";
import { authOf, hostsUrl, withPort } from "./checked-url.ts";
import { COMMAND_FIELDS } from "./command-fields.ts";

/** Options specific to ZooKeeper. */
export const ZOOKEEPER_FIELDS = {
  /** Path from the chroot to the parent of all locks. Default: holdfast. */
  prefix: {
    type: "string",
    minLength: 1,
    maxLength: 128,
    description: "Path from the chroot to the parent of all locks. Default: holdfast.",
  },
  /** Who can access new nodes. Default: `creator` with credentials, otherwise `open`. */
  acl: {
    type: "string",
    enum: ["creator", "open"],
    description: "Who can access new nodes. Default: `creator` with credentials, otherwise `open`.",
  },
} as const;

const PORT = 2181;

/** A ZooKeeper ensemble: `zookeeper://user:password@a:2181,b:2181/chroot`. */
export const zookeeperKind: BackendKind = {
  name: "zookeeper",
  schemes: ["zookeeper"],
  standardUrl: (text) => text.replace(/^zk:/i, "zookeeper:"),
  service: "zookeeper",
  packageName: "@holdfast/zookeeper",
  drivers: ["node-zookeeper-client"],
  fields: { ...ZOOKEEPER_FIELDS, ...COMMAND_FIELDS },
  addressesOf: (url, configPath) => {
    const { credentials, hosts } = hostsUrl(url, configPath);
    authOf(credentials, configPath);
    return hosts.map((host) => withPort(host, PORT));
  },
  create: (exports, { url, options, configPath, clock, random }) => {
    const { zookeeper } = exports as { readonly zookeeper: (options: object) => LockProvider };
    const { credentials, hosts, path } = hostsUrl(url, configPath);
    const chroot = decodeURIComponent(path).replace(/\/$/, "") || "/";
    return zookeeper({
      ...options,
      ...authOf(credentials, configPath),
      hosts,
      chroot,
      clock,
      random,
    });
  },
};
