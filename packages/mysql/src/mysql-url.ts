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
  const url = /^(mysql|mariadb):\/\//.test(text) && URL.canParse(text) ? new URL(text) : undefined;
  if (url === undefined || url.hostname === "" || url.pathname.length < 2) {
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
    socketPath: query.get("socket") ?? query.get("socketPath") ?? undefined,
    ssl: sslOf(query, tls),
    ...(query.get("allowPublicKeyRetrieval") === "true" && { allowPublicKeyRetrieval: true }),
    // The provider applies `connectTimeoutMs` itself.
    connectTimeout: 0,
    keepAliveInitialDelay: 5_000,
  };
}

function sslOf(query: URLSearchParams, tls: object | undefined): object | false {
  const known = [...MODE_PARAMETERS, ...CA_PARAMETERS];
  if ([...query.keys()].some((key) => /ssl|tls/i.test(key) && !known.includes(key))) {
    throw new TypeError(
      `url has an unsupported TLS parameter; use the tls option or ${known.join(", ")}`,
    );
  }
  // JDBC's `requireSSL=false` does not disable TLS.
  query.delete("requireSSL", "false");
  const modes = MODE_PARAMETERS.flatMap((key) => query.getAll(key)).map(modeOf);
  const [caPath] = CA_PARAMETERS.flatMap((key) => query.getAll(key));
  const certificates = caPath === undefined ? tls : { ca: readCa(caPath), ...tls };
  const enabled = modes.filter((mode) => mode !== false);
  if (enabled.length === 0 && certificates === undefined) return false;
  if (modes.includes(false))
    throw new TypeError("url disables TLS, but another setting enables it");
  if (certificates === undefined && enabled.every((each) => each === PREFERRED)) return PREFERRED;
  // If the TLS parameters conflict, verify the certificate. As in the MySQL client, setting a CA also enables
  // verification.
  const mode =
    enabled.find((each) => each !== ENCRYPTED && each !== PREFERRED) ?? enabled[0] ?? VERIFIED;
  return { ...mode, ...(Object(certificates).ca && { rejectUnauthorized: true }), ...certificates };
}

function modeOf(value: string): object | false {
  const mode = MODES.get(value.toLowerCase().replace("-", "_")) ?? jsonMode(value);
  if (mode !== undefined) return mode;
  throw new TypeError(
    "url has an unsupported TLS mode; set ssl-mode to DISABLED, PREFERRED, REQUIRED, VERIFY_CA or VERIFY_IDENTITY",
  );
}

/** Reads mysql2's form, `ssl={"rejectUnauthorized":true}`. */
function jsonMode(value: string): object | undefined {
  try {
    return value.startsWith("{") ? { rejectUnauthorized: true, ...JSON.parse(value) } : undefined;
  } catch {
    return undefined;
  }
}

function readCa(path: string): string {
  try {
    return readFileSync(path, "utf8");
  } catch (error) {
    throw new TypeError(`cannot read the CA file that url names (${Object(error).code})`);
  }
}
