import type { LockProvider } from "@holdfast/core";
import type { BackendKind } from "./backend-kind.ts";
import { authOf, hostsUrl, withPort } from "./checked-url.ts";
import { COMMAND_FIELDS } from "./command-fields.ts";
import { LOCK_PREFIX_FIELDS } from "./lock-prefix-fields.ts";
import { TLS_FIELDS } from "./tls-fields.ts";

/** Options specific to etcd. */
export const ETCD_FIELDS = {
  /** Prefix of every key. Default: holdfast. */
  prefix: {
    type: "string",
    minLength: 1,
    maxLength: 128,
    pattern: "^(?!/)(?!.*//)[^\\p{Cc}]*(?<!/)$",
    patternErrorMessage:
      "without control characters, a double slash, or a leading or trailing slash",
    description: "Prefix of every key. Default: holdfast.",
  },
  ttlMsMax: { type: "integer", minimum: 2_000, maximum: 31_536_000_000 },
} as const;

const PORT = 2379;

/** An etcd cluster: `etcd://user:password@a:2379,b:2379`, or `etcds://` for TLS. */
export const etcdKind: BackendKind = {
  name: "etcd",
  schemes: ["etcd", "etcds"],
  service: "etcd",
  packageName: "@holdfast/etcd",
  drivers: ["etcd3"],
  fields: { ...ETCD_FIELDS, ...COMMAND_FIELDS, ...TLS_FIELDS, ...LOCK_PREFIX_FIELDS },
  addressesOf: (url, configPath) => {
    const { credentials, hosts, path } = hostsUrl(url, configPath);
    if (path.length > 1)
      throw configPath.error("has a path; set the key prefix with ?prefix= instead");
    authOf(credentials, configPath);
    return hosts.map((host) => withPort(host, PORT));
  },
  create: (exports, { url, options, configPath, clock }) => {
    const { etcd } = exports as { readonly etcd: (options: object) => LockProvider };
    const { credentials, hosts } = hostsUrl(url, configPath);
    const scheme = /^etcds:/i.test(url) ? "https" : "http";
    return etcd({
      ...options,
      ...authOf(credentials, configPath),
      hosts: hosts.map((host) => `${scheme}://${withPort(host, PORT)}`),
      clock,
    });
  },
};
