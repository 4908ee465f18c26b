import type { LockProvider } from "@holdfast/core";
import type { BackendKind } from "./backend-kind.ts";
import { oneAddress } from "./checked-url.ts";
import { COMMAND_FIELDS } from "./command-fields.ts";
import { LEASE_TABLE_FIELDS, SQL_TABLE_FIELDS } from "./table-fields.ts";
import { TLS_FIELDS } from "./tls-fields.ts";

const PORT = 3306;

const JDBC = /^jdbc:(?=(mysql|mariadb):\/\/)/i;
/** Rails names its adapter in the scheme. */
const RAILS = /^(mysql2|trilogy):(?=\/\/)/i;

/** A MySQL or MariaDB server: `mysql://user:password@host:3306/database` or `mariadb://…`. */
export const mysqlKind: BackendKind = {
  name: "mysql",
  schemes: ["mysql", "mariadb"],
  standardUrl: (text) => text.replace(JDBC, "").replace(RAILS, "mysql:"),
  service: "mysql",
  packageName: "@holdfast/mysql",
  drivers: ["mysql2"],
  fields: { ...SQL_TABLE_FIELDS, ...LEASE_TABLE_FIELDS, ...COMMAND_FIELDS, ...TLS_FIELDS },
  locatingFields: ["table"],
  urlParameters: [
    "ssl-mode",
    "ssl_mode",
    "sslmode",
    "sslMode",
    "sslaccept",
    "ssl",
    "useSSL",
    "requireSSL",
    "ssl-ca",
    "ssl_ca",
    "sslcert",
    "socket",
    "socketPath",
    "user",
    "password",
    "allowPublicKeyRetrieval",
    "enableCleartextPlugin",
  ],
  otherParameters: "harmless",
  foreignParameters: {
    connect_timeout: { option: "connectTimeoutMs", factor: 1_000 },
    connectTimeout: { option: "connectTimeoutMs" },
    // It only resembles `ssl_mode`.
    sql_mode: undefined,
  },
  addressesOf: (url, configPath) => oneAddress(url, PORT, configPath),
  create: (exports, { url, options, clock, random }) => {
    const { mysql } = exports as { readonly mysql: (options: object) => LockProvider };
    return mysql({ ...options, url, clock, random });
  },
};
