import type { LockProvider } from "@holdfast/core";
import type { BackendKind } from "./backend-kind.ts";
import { hostsUrl, withPort } from "./checked-url.ts";
import { COMMAND_FIELDS } from "./command-fields.ts";
import { LEASE_TABLE_FIELDS } from "./table-fields.ts";
import { TLS_FIELDS } from "./tls-fields.ts";

/** Options specific to MongoDB. */
export const MONGODB_FIELDS = {
  /** Database of the lock collection. Default: the URL's database, otherwise `test`. */
  database: {
    type: "string",
    maxLength: 63,
    description: "Database of the lock collection. Default: the URL's database, otherwise `test`.",
  },
  /** Name of the lock collection. Default: `holdfast_locks`. */
  collection: {
    type: "string",
    maxLength: 63,
    description: "Name of the lock collection. Default: `holdfast_locks`.",
  },
} as const;

const PORT = 27_017;

/** Locks set their own write concern, read preference and timeouts, and send one command at a time. */
const IGNORED_PARAMETERS = [
  "w",
  "journal",
  "wtimeoutMS",
  "readConcernLevel",
  "readPreference",
  "readPreferenceTags",
  "maxStalenessSeconds",
  "localThresholdMS",
  "maxPoolSize",
  "minPoolSize",
  "maxConnecting",
  "waitQueueTimeoutMS",
  "uuidRepresentation",
  "timeoutMS",
  "socketTimeoutMS",
  "serverSelectionTimeoutMS",
  "heartbeatFrequencyMS",
];

/** A MongoDB deployment: `mongodb://user:password@host:27017,host:27017/database` or `mongodb+srv://…`. */
export const mongodbKind: BackendKind = {
  name: "mongodb",
  schemes: ["mongodb", "mongodb+srv"],
  service: "mongodb",
  packageName: "@holdfast/mongodb",
  drivers: ["mongodb"],
  fields: { ...MONGODB_FIELDS, ...LEASE_TABLE_FIELDS, ...COMMAND_FIELDS, ...TLS_FIELDS },
  locatingFields: ["database", "collection"],
  urlParameters: ["tls"],
  otherParameters: "all",
  ignoresParameterCase: true,
  foreignParameters: {
    connectTimeoutMS: { option: "connectTimeoutMs" },
    ...Object.fromEntries(IGNORED_PARAMETERS.map((name) => [name, undefined])),
  },
  addressesOf: (url, configPath) =>
    hostsUrl(url, configPath).hosts.map((host) => withPort(host, PORT)),
  create: (exports, { url, options, clock, random }) => {
    const { mongodb } = exports as { readonly mongodb: (options: object) => LockProvider };
    return mongodb({ ...options, url, clock, random });
  },
};
