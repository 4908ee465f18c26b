import type { LockProvider } from "@holdfast/core";
import { type RedisClientOptions, type RedisUrlOptions, redis } from "@holdfast/redis";

type MemberOptions = RedisClientOptions | RedisUrlOptions;

/**
 * Creates the provider for the server at `index`. If that server's URL or client is invalid, the
 * error message starts with its position, such as `urls[1]`.
 */
export function memberAt(index: number, options: MemberOptions): LockProvider {
  try {
    return redis(options);
  } catch (error) {
    checkSharedOptions(options);
    if (!(error instanceof Error)) throw error;
    const reason = error.message.replace(/^url: /, "");
    const message = `${options.url === undefined ? "clients" : "urls"}[${index}]: ${reason}`;
    const ErrorType = error instanceof RangeError ? RangeError : TypeError;
    throw new ErrorType(message, { cause: error });
  }
}

/** Throws if the options are invalid even with a valid URL. Creating a provider does not connect. */
function checkSharedOptions(options: MemberOptions): void {
  void redis({ ...options, client: undefined, url: "rediss://localhost" })[Symbol.asyncDispose]();
}
