import type { ConfigPath } from "../config-path.ts";
import { plainUrl } from "../source/normalize-text.ts";

/** The schemes of other tools for built-in backends. */
const ALIASES: readonly (readonly [pattern: RegExp, scheme: string])[] = [
  [/^valkey:/i, "redis:"],
  [/^valkeys:/i, "rediss:"],
  [/^postgres(ql)?\+(psycopg2?|asyncpg|pg8000):/i, "postgres:"],
  [/^zk:/i, "zookeeper:"],
];
const JDBC = /^jdbc:(?=postgresql:\/\/)/i;
/** Azure's PostgreSQL user names have the form `user@server`. */
const USER_WITH_AT = /^(postgres(?:ql)?(?:\+table)?:\/\/[^:/?@]*)@(?=[^:/?@]*:[^/?]*@)/i;

/** The format of StackExchange.Redis, in which Azure prints its connection strings. */
const STACK_EXCHANGE = /^[\w.-]+:\d{1,5},\s*\w+=/;
const STACK_EXCHANGE_KEYS = ["password", "user", "ssl", "defaultDatabase"];
const STACK_EXCHANGE_IGNORED = [
  "abortConnect",
  "allowAdmin",
  "asyncTimeout",
  "connectRetry",
  "connectTimeout",
  "keepAlive",
  "syncTimeout",
];

/**
 * Rewrites a connection string, as a hosting provider or another tool prints it, to the URL of a built-in backend.
 * Any other text, including a URL with a scheme in `foreignSchemes`, is returned unchanged.
 */
export function standardUrl(
  given: string,
  foreignSchemes: readonly string[],
  configPath: ConfigPath,
): string {
  const text = plainUrl(given);
  const [scheme = ""] = text.toLowerCase().split(":", 1);
  if (foreignSchemes.includes(scheme)) return given;
  if (STACK_EXCHANGE.test(text)) return fromStackExchange(text, configPath);
  // JDBC has its credentials in the query, where the user name can contain an @.
  if (JDBC.test(text)) {
    return text.replace(JDBC, "").replace(/\?.*/s, (query) => query.replaceAll("@", "%40"));
  }
  const [pattern, standard = ""] = ALIASES.find(([each]) => each.test(text)) ?? [];
  const url = pattern === undefined ? text : text.replace(pattern, standard);
  return url.replace(USER_WITH_AT, "$1%40");
}

function fromStackExchange(text: string, configPath: ConfigPath): string {
  const [address, ...settings] = text.split(",").map((part) => part.trim());
  const known = [...STACK_EXCHANGE_KEYS, ...STACK_EXCHANGE_IGNORED];
  const values = new Map<string, string>();
  for (const setting of settings.filter((each) => each !== "")) {
    const [, name = "", value = ""] = /^(\w+)=(.*)$/s.exec(setting) ?? [];
    const key = known.find((each) => each.toLowerCase() === name.toLowerCase());
    if (key === undefined || (key === "ssl" && !/^(true|false)$/i.test(value))) {
      throw configPath.error(
        "has a StackExchange.Redis setting that is not supported; use a URL such as rediss://:password@host:6380",
      );
    }
    values.set(key, value);
  }
  // `${NAME}` stays intact, because it is expanded and encoded later.
  const encoded = (key: string): string =>
    (values.get(key) ?? "").replaceAll(/\$\{\w+\}|[^\w\p{Cs}]/gu, (found) =>
      found.startsWith("${") ? found : encodeURIComponent(found),
    );
  const scheme = values.get("ssl")?.toLowerCase() === "true" ? "rediss" : "redis";
  const hasLogin = values.has("user") || values.has("password");
  const login = hasLogin ? `${encoded("user")}:${encoded("password")}@` : "";
  return `${scheme}://${login}${address}/${encoded("defaultDatabase")}`;
}
