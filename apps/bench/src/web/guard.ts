import { createHash, timingSafeEqual } from "node:crypto";
import { isIP } from "node:net";

/** The parts of a request that are used for authorization. */
export interface GuardedRequest {
  readonly method: string;
  readonly path: string;
  readonly host: string | undefined;
  readonly origin: string | undefined;
  /** From the Authorization header or the query string. */
  readonly token: string | undefined;
}

export interface Refusal {
  readonly status: 401 | 403;
  readonly why: string;
}

/** Scripts and styles are public, so they need no token. */
const OPEN_PATHS = /^\/assets\//;
const READING = ["GET", "HEAD"];

/**
 * Authorizes requests. It checks `Host` against DNS rebinding, `Origin` against cross-site requests, and the access
 * token.
 */
export class Guard {
  readonly #token: Buffer;
  readonly #allowsRemote: boolean;

  /** `host` is the address that the server listens on. */
  constructor(token: string, host: string) {
    this.#token = digest(token);
    this.#allowsRemote = !["127.0.0.1", "::1", "localhost"].includes(host);
  }

  /** Returns the reason for rejecting a request, or undefined if the request is allowed. */
  refuse({ method, path, host, origin, token }: GuardedRequest): Refusal | undefined {
    if (!this.#isKnownHost(host))
      return { status: 403, why: "the Host header does not match this server" };
    const isSame = origin === `http://${host}`;
    if (origin === undefined ? !READING.includes(method) : !isSame) {
      return { status: 403, why: "cross-origin requests are not allowed" };
    }
    if (OPEN_PATHS.test(path)) return undefined;
    if (token !== undefined && timingSafeEqual(digest(token), this.#token)) return undefined;
    return {
      status: 401,
      why: "the token is missing or wrong: open the URL that the server printed",
    };
  }

  /** IP addresses are safe, because DNS rebinding needs a host name. */
  #isKnownHost(host: string | undefined): boolean {
    if (host === undefined || !URL.canParse(`http://${host}`)) return false;
    const name = new URL(`http://${host}`).hostname.replaceAll(/^\[|\]$/g, "");
    if (["127.0.0.1", "::1", "localhost"].includes(name)) return true;
    return this.#allowsRemote && isIP(name) !== 0;
  }
}

/** `timingSafeEqual` requires inputs of equal length. */
function digest(text: string): Buffer {
  return createHash("sha256").update(text).digest();
}
