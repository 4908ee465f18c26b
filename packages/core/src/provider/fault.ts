import { LockError, type LockErrorCode, type LockErrorOptions } from "../api/lock-error.ts";

/**
 * A classified backend failure. Providers write their own text, because driver and server messages can contain
 * credentials or command arguments such as the holder ID.
 *
 * - `passing`: a transient failure. The request was not applied and can be retried.
 * - `permanent`: the request was not applied, and an operator must fix the cause.
 * - `unknown`: there was no usable response, so the request may have been applied.
 */
export interface Fault {
  readonly kind: "passing" | "permanent" | "unknown";
  /** The server's or operating system's error code, or a label such as `TIMEOUT`. */
  readonly reason: string;
  readonly text: string;
  /** The `host:port` of the server that failed, if known. Exposed as `error.cause.address`. */
  readonly address?: string | undefined;
  /** Overrides the error code. Default: `BACKEND_REJECTED` for a permanent fault, otherwise `BACKEND_UNAVAILABLE`. */
  readonly code?: LockErrorCode | undefined;
  /**
   * The delay in milliseconds that the server requested before a retry, as with the `Retry-After` header. Exposed as
   * `error.cause.retryAfterMs`. Default: core chooses the delay.
   */
  readonly retryAfterMs?: number | undefined;
}

/** Matches the value of a password parameter, without the parenthesis that can close an address. */
const PASSWORD_VALUE = /(?<=(?:password|\b(?:pass|passwd|pwd))=)(?:'[^']*'|\S*?(?=\)?(?:\s|$)))/gi;
/** Matches the password of credentials at the start of a path, which a URL with one slash too many produces. */
const PASSWORD_IN_PATH = /(?<=(?:^|[\s(])\/[\w.-]*:)[^\s/]\S*(?=@)/g;

function withoutPasswords(text: string): string {
  return text.replaceAll(PASSWORD_VALUE, "***").replaceAll(PASSWORD_IN_PATH, "***");
}

/** The `cause` of the resulting `LockError`. */
class BackendFault extends Error {
  override readonly name: string = "BackendFault";
  readonly code: string;
  declare readonly address?: string;
  declare readonly retryAfterMs?: number;

  constructor({ reason, text, address, retryAfterMs }: Fault) {
    // After a mistyped separator in a URL, a password is part of the name of a host, socket or database.
    super(withoutPasswords(`${reason}: ${text}`));
    this.code = reason;
    if (typeof address === "string") this.address = withoutPasswords(address);
    if (retryAfterMs !== undefined) this.retryAfterMs = retryAfterMs;
  }
}

/** True for the `cause` of an error from {@link faultError}, also if it comes from another thread or package copy. */
export function isBackendFault(cause: unknown): boolean {
  return cause instanceof Error && cause.name === "BackendFault";
}

/**
 * True if a provider has classified the failure as not applied. The outcome alone proves nothing, because it is the
 * default of every `LockError`.
 */
export function isNotApplied(error: unknown): error is LockError {
  return LockError.is(error) && error.outcome === "not-applied" && isBackendFault(error.cause);
}

/**
 * Converts a fault to a `LockError`. Pass `outcome` to override the fault's, for example if the request was never
 * sent.
 *
 * @example
 * ```ts
 * const fault: Fault = { kind: "unknown", reason: "TIMEOUT", text: "no response within 1000 ms" };
 * throw faultError("acme", fault, { lockName: request.name });
 * ```
 */
export function faultError(
  backend: string,
  fault: Fault,
  { lockName, outcome }: Pick<LockErrorOptions, "lockName" | "outcome"> = {},
): LockError {
  const { kind, code = kind === "permanent" ? "BACKEND_REJECTED" : "BACKEND_UNAVAILABLE" } = fault;
  const about = lockName === undefined ? "" : ` for lock ${JSON.stringify(lockName)}`;
  const cause = new BackendFault(fault);
  return new LockError(code, `${backend}${about}: ${cause.message}`, {
    lockName,
    outcome: outcome ?? (kind === "unknown" ? "unknown" : "not-applied"),
    cause,
  });
}

/** Matched against Node.js error codes, and against messages, because gRPC and mysql2 discard the code. */
const CERTIFICATE_FAULTS = [
  {
    codes: /^CERT_(HAS_EXPIRED|NOT_YET_VALID)/,
    messages: /certificate (has expired|is not yet valid)/,
    text: "the server's certificate has expired or is not yet valid",
  },
  {
    codes: /ALTNAME_INVALID|HOSTNAME_MISMATCH/,
    messages: /does not match certificate/,
    text: "the server's certificate is for another host name; connect by a name that the certificate lists",
  },
  {
    codes: /^ERR_SSL_.*ALERT.*(CERT|_CA$)/,
    messages: /SSL alert number (4[2-68]|116)\b/,
    text: "the server requires a valid client certificate; set tls.cert and tls.key, or the driver's equivalents",
  },
  {
    codes: /^(?!ERR_).*(CERT|ISSUER|LEAF_SIGNATURE)/,
    messages: /self.signed certificate|unable to (get|verify) .*certificate/,
    text: "the server's certificate was issued by an untrusted authority; set tls.ca, or the driver's equivalent, to its PEM text",
  },
  {
    // A server with TLS 1.2 reports a missing client certificate in this way.
    codes: /^ERR_SSL_.*ALERT_HANDSHAKE_FAILURE/,
    messages: /SSL alert number 40\b/,
    text: "the server rejected the TLS handshake; if it requires a client certificate, set tls.cert and tls.key",
  },
  {
    codes: /^ERR_OSSL_(UNSUPPORTED|PEM_|X509_|BAD_DECRYPT)/,
    messages: /DECODER routines|PEM routines|key values mismatch/,
    text: "tls.cert and tls.key must be a matching certificate and private key, as PEM text",
  },
] as const;

/** Also ends the search in a cycle of causes. */
const CAUSE_DEPTH_MAX = 8;

/**
 * Returns a permanent fault if the error or one of its causes is a rejected TLS certificate, and otherwise
 * `undefined`. The `reason` is the Node.js error code, or `CERTIFICATE` if the driver discarded it.
 *
 * @example
 * ```ts
 * const fault = certificateFault(error) ?? { kind: "unknown", reason: "CONNECTION", text: redactedMessage(error) };
 * ```
 */
export function certificateFault(error: unknown): Fault | undefined {
  const chain = causeChain(error);
  for (const { code } of chain) {
    if (typeof code !== "string") continue;
    const match = CERTIFICATE_FAULTS.find(({ codes }) => codes.test(code));
    if (match !== undefined) return { kind: "permanent", reason: code, text: match.text };
  }
  const message = chain.map((each) => String(each.message)).join("\n");
  const match = CERTIFICATE_FAULTS.find(({ messages }) => messages.test(message));
  return match && { kind: "permanent", reason: "CERTIFICATE", text: match.text };
}

const ACCESS_DENIED = "ERR_ACCESS_DENIED";
/** Matched against messages, because gRPC discards the code. The message of a denied DNS lookup names no flag. */
const NETWORK_DENIAL = /\b(connect|getaddrinfo|query\w+) ERR_ACCESS_DENIED\b/;

/**
 * Returns a permanent fault if the Node.js permission model denied an operation, and otherwise `undefined`. A running
 * process cannot gain a permission, so the text names the missing flag.
 *
 * @example
 * ```ts
 * const fault = permissionFault(error) ?? certificateFault(error);
 * ```
 */
export function permissionFault(error: unknown): Fault | undefined {
  const denial = causeChain(error).findLast(
    ({ code, message }) => code === ACCESS_DENIED || NETWORK_DENIAL.test(String(message)),
  );
  if (denial === undefined) return undefined;
  const text = `the permission model denied access; ${permissionRemedy(denial)}`;
  return { kind: "permanent", reason: ACCESS_DENIED, text };
}

function permissionRemedy({ message, resource }: ErrorLike): string {
  const text = String(message);
  if (NETWORK_DENIAL.test(text)) return "start Node.js with --allow-net";
  const flag = /--allow-[a-z-]+/.exec(text)?.[0];
  // No flag enables some calls, such as fsync.
  if (flag === undefined) return text;
  const path = flag.startsWith("--allow-fs") && resource ? ` for ${resource}` : "";
  return `start Node.js with ${flag}${path}`;
}

/**
 * Returns the error's message on one line, without passwords and without the credentials and query of any URL.
 * For an empty message or an `AggregateError`, returns the message of the nearest cause.
 *
 * @example
 * ```ts
 * const text = `the connection failed: ${redactedMessage(error)}`;
 * ```
 */
export function redactedMessage(error: unknown): string {
  const isText = (value: unknown): value is string => typeof value === "string" && value !== "";
  const messages = causeChain(error)
    .filter(({ errors }) => !Array.isArray(errors))
    .map(({ message }) => message);
  const redacted = (messages.find(isText) ?? "")
    .replaceAll(/(?<=:\/\/)\S*@/g, "***@")
    .replaceAll(/\?\S+=\S*/g, "?***")
    // `withoutPasswords` keeps a closing parenthesis, which can be part of the password here.
    .replaceAll(/(?<=password=)('[^']*'|\S*)/gi, "***");
  return withoutPasswords(redacted)
    .replaceAll(/\p{Cc}+/gu, " ")
    .trim();
}

interface ErrorLike {
  readonly code?: unknown;
  readonly message?: unknown;
  readonly cause?: unknown;
  readonly errors?: unknown;
  readonly resource?: unknown;
}

function causeChain(error: unknown): readonly ErrorLike[] {
  const chain: ErrorLike[] = [];
  let next = error;
  while (next !== undefined && next !== null && chain.length < CAUSE_DEPTH_MAX) {
    const link: ErrorLike = typeof next === "object" ? next : { message: String(next) };
    chain.push(link);
    // Node.js reports the failures of a host's several addresses as an AggregateError without a message.
    next = link.cause ?? (Array.isArray(link.errors) ? link.errors[0] : undefined);
  }
  return chain;
}
