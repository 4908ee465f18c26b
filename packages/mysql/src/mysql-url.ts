import { readFileSync } from "node:fs";
import { unescape as decode } from "node:querystring";

const ENCRYPTED = { rejectUnauthorized: false };
const PREFERRED = { rejectUnauthorized: false };
const VERIFIED = { rejectUnauthorized: true, verifyIdentity: true };

/** The TLS parameters of the MySQL client, Prisma, JDBC and mysql2. */
const MODE_PARAMETERS = [
  "ssl-mode",
  "ssl_mode",
  "sslmode",
  "sslMode",
  "sslaccept",
  "ssl",
  "useSSL",
  "requireSSL",
];
const MODES = new Map<string, object | false>([
  ["disabled", false],
  ["disable", false],
  ["false", false],
  ["preferred", PREFERRED],
  ["prefer", PREFERRED],
  ["required", ENCRYPTED],
  ["require", ENCRYPTED],
  ["accept_invalid_certs", ENCRYPTED],
  ["verify_ca", { rejectUnauthorized: true }],
  ["verify_identity", VERIFIED],
  ["verify_full", VERIFIED],
  ["strict", VERIFIED],
  ["true", VERIFIED],
]);
const CA_PARAMETERS = ["ssl-ca", "ssl_ca", "sslcert"];

/** The mysql2 options of a connection. */
export interface ConnectionConfig {
  readonly host: string;
  readonly ssl: object | false;
  readonly [option: string]: unknown;
}

/** True for `ssl-mode=PREFERRED`, which connects without TLS to a server that has none. */
export function isTlsOptional({ ssl }: ConnectionConfig): boolean {
  return ssl === PREFERRED;
}

/** Converts a URL to mysql2 options. The driver would ignore most TLS parameters and connect in plain text. */
export function connectionConfig(text: string, tls: object | undefined): ConnectionConfig {
  const url = /^(mysql|mariadb):\/\//.test(text) ? URL.parse(text) : null;
  if (url === null || url.hostname === "" || url.pathname.length < 2) {
    throw new TypeError(
      "url must be mysql://user:password@host:port/database, with special characters percent-encoded",
    );
  }
  const query = url.searchParams;
  return {
    host: url.hostname.replace(/^\[|\]$/g, ""),
    port: Number(url.port || 3306),
    user: query.get("user") ?? decode(url.username),
    password: query.get("password") ?? decode(url.password),
    database: decode(url.pathname.slice(1)),
    // The MySQL client and Prisma accept a path in parentheses.
    socketPath: (query.get("socket") ?? query.get("socketPath"))?.replace(/^\((.*)\)$/, "$1"),
    ssl: sslOf(query, tls),
    ...(query.get("allowPublicKeyRetrieval") === "true" && { allowPublicKeyRetrieval: true }),
    ...(query.get("enableCleartextPlugin") === "true" && { enableCleartextPlugin: true }),
    // The provider applies `connectTimeoutMs` itself.
    connectTimeout: 0,
    keepAliveInitialDelay: 5_000,
  };
}

function sslOf(query: URLSearchParams, tls: object | undefined): object | false {
  const known = [...MODE_PARAMETERS, ...CA_PARAMETERS];
  const unknown = [...query.keys()].find((key) => /ssl|tls/i.test(key) && !known.includes(key));
  if (unknown !== undefined) {
    // Anything but a word could be part of a password that is not percent-encoded.
    const name = /^[\w-]+$/.test(unknown) ? `, ${unknown}` : "";
    throw new TypeError(
      `url has an unsupported TLS parameter${name}; use the tls option or ${known.join(", ")}`,
    );
  }
  // JDBC's `requireSSL=false` does not disable TLS.
  query.delete("requireSSL", "false");
  const modes = MODE_PARAMETERS.flatMap((key) =>
    query.getAll(key).map((value) => modeOf(key, value)),
  );
  const caKey = CA_PARAMETERS.find((key) => query.has(key));
  const certificates = caKey === undefined ? tls : { ca: readCa(query, caKey), ...tls };
  const enabled = modes.filter((mode) => mode !== false);
  if (enabled.length === 0 && certificates === undefined) return false;
  if (modes.includes(false)) {
    const key = MODE_PARAMETERS.find((each) =>
      query.getAll(each).some((value) => !modeOf(each, value)),
    );
    throw new TypeError(
      `url disables TLS, but another setting enables it; remove ${key} or that setting`,
    );
  }
  if (certificates === undefined && enabled.every((each) => each === PREFERRED)) return PREFERRED;
  // If the TLS parameters conflict, verify the certificate. As in the MySQL client, setting a CA also enables
  // verification.
  const mode =
    enabled.find((each) => each !== ENCRYPTED && each !== PREFERRED) ?? enabled[0] ?? VERIFIED;
  return { ...mode, ...(Object(certificates).ca && { rejectUnauthorized: true }), ...certificates };
}

function modeOf(key: string, value: string): object | false {
  const mode = MODES.get(value.toLowerCase().replace("-", "_")) ?? jsonMode(value);
  if (mode !== undefined) return mode;
  throw new TypeError(
    `url has an unsupported TLS mode in ${key}; use DISABLED, PREFERRED, REQUIRED, VERIFY_CA or VERIFY_IDENTITY`,
  );
}

/** Reads mysql2's form, `ssl={"rejectUnauthorized":true}`. Returns undefined unless Node.js accepts the options. */
function jsonMode(value: string): object | undefined {
  try {
    if (!value.startsWith("{")) return undefined;
    const options = { rejectUnauthorized: true, ...JSON.parse(value) };
    process.getBuiltinModule("node:tls").createSecureContext(options);
    return options;
  } catch {
    return undefined;
  }
}

function readCa(query: URLSearchParams, key: string): string {
  try {
    return readFileSync(query.get(key) ?? "", "utf8");
  } catch (error) {
    throw new TypeError(`cannot read the CA file that url names in ${key} (${Object(error).code})`);
  }
}
