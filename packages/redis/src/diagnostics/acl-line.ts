import type { RedisConnection } from "../driver/redis-connection.ts";

const UNKNOWN = "<user>";

/** Builds the `ACL SETUSER` command that grants these rules to the connection's user. */
export function aclLine(connection: RedisConnection | undefined, rules: readonly string[]): string {
  return `ACL SETUSER ${userOf(connection)} ${rules.join(" ")}`;
}

function userOf(connection: RedisConnection | undefined): string {
  if (connection === undefined) return UNKNOWN;
  const { username, password, credentialsProvider } = connection.clientOptions;
  if (typeof username === "string" && username !== "") return username;
  // A custom credentials provider hides the user name. node-redis also creates a provider for a plain password.
  return password === undefined && credentialsProvider !== undefined ? UNKNOWN : "default";
}

/** Returns the ACL glob pattern that matches everything with this prefix. */
export function aclPattern(prefix: string): string {
  return `${prefix.replaceAll(/[*?[\]\\]/g, "\\$&")}*`;
}
