import { randomBytes } from "node:crypto";
import pTimeout from "p-timeout";
import { errorText } from "./error-text.ts";
import { type ServerUrl, userServerOf } from "./server-url.ts";

/** A user's server is unreachable, or the run's keys could not be removed. EX_UNAVAILABLE in sysexits.h. */
export const UNAVAILABLE_EXIT_CODE = 69;

/** A user's server is unreachable. The message does not contain its password. */
export class UnreachableError extends Error {
  override readonly name = "UnreachableError";
}

/** Returns the string that all keys of a run contain. */
export function newNamePrefix(): string {
  return `holdfast-bench-${randomBytes(6).toString("hex")}:`;
}

/** Connects once, and returns the server's version. A rejection names the server, without its password. */
export function versionOf(
  server: ServerUrl,
  timeoutMs: number = Number.POSITIVE_INFINITY,
): Promise<string> {
  return responseOf(server, userServerOf(server.backend).versionOf(server.url), timeoutMs);
}

/** Removes the keys of a run, and returns their number. Rejects like {@link versionOf} if no member can remove them. */
export async function removeKeys(
  server: ServerUrl,
  namePrefix: string,
  timeoutMs: number = Number.POSITIVE_INFINITY,
): Promise<number> {
  const failures: string[] = [];
  for (const member of [server, ...(server.otherMembers ?? [])]) {
    try {
      const request = userServerOf(member.backend).removeKeys(member.url, namePrefix);
      return await responseOf(member, request, timeoutMs);
    } catch (error) {
      failures.push(errorText(error, [member.url]));
    }
  }
  throw new Error(failures.join("; "));
}

function responseOf<Value>(
  { url, shown }: ServerUrl,
  request: Promise<Value>,
  milliseconds: number,
): Promise<Value> {
  return pTimeout(request, { milliseconds }).catch((error: unknown) => {
    throw new Error(`${shown}: ${errorText(error, [url])}`);
  });
}
