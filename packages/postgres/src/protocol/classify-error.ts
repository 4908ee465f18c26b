import { LockError } from "@holdfast/core";
import {
  certificateFault,
  type Fault,
  faultError,
  permissionFault,
  redactedMessage,
  withAddress,
} from "@holdfast/core/provider";
import { isFatal } from "./severity.ts";
import { describeProblem, SHARED_SESSIONS } from "./unsuitable-server.ts";

/** A classified error from PostgreSQL or the driver. */
export interface PostgresFault extends Fault {
  /** True if the server responded and the session remains open. */
  readonly isAnswer?: boolean;
  /** True if the server reported the end of the session, so its locks are released. */
  readonly isEnd?: boolean;
  /** True if the server had begun to execute the statement, so the session was alive when the statement arrived. */
  readonly wasExecuting?: boolean;
}

const SHARED = describeProblem(SHARED_SESSIONS);

export const TOO_MANY_CONNECTIONS: Fault = {
  kind: "passing",
  reason: "53300",
  text: "the server has too many connections; lower connectionCountMax, or raise max_connections (on standbys first) and restart the server",
};

/** The provider disconnects while the server is responding, so the session ends as it does after `close()`. */
export const BECAME_READ_ONLY: PostgresFault = {
  kind: "passing",
  reason: "READONLY",
  text: "the server became read-only, so another server may have replaced it and grant the same locks; connect to the primary",
  isEnd: true,
};

/** A cancellation that arrived during the commit. The statement's token may not be durable, so its locks are released. */
export const UNCONFIRMED: PostgresFault = {
  kind: "passing",
  reason: "57014",
  text: "the wait for synchronous replication was cancelled",
  isAnswer: true,
};

/** If the wait for a standby is cancelled, the server sends this warning and then reports success. */
export function isConfirmationCancelled({ routine }: { readonly routine?: string }): boolean {
  return routine === "SyncRepWaitForLSN";
}

type Meaning = readonly [kind: Fault["kind"], text: string, code?: Fault["code"]];

const MEANINGS: Readonly<Record<string, Meaning>> = {
  "53300": [TOO_MANY_CONNECTIONS.kind, TOO_MANY_CONNECTIONS.text],
  "53200": [
    "permanent",
    "the server's lock table is full; hold fewer locks, or raise max_locks_per_transaction (on standbys first) and restart the server",
    "LIMIT_EXCEEDED",
  ],
  "53100": ["passing", "the server's disk is full"],
  "25006": ["passing", "the server is read-only; connect to the primary"],
  "28000": [
    "permanent",
    "the server rejected the user or connection type; check the user name, TLS settings and pg_hba.conf",
  ],
  "28P01": ["permanent", "authentication failed: the user name or password is wrong"],
  "3D000": ["permanent", "the database does not exist"],
  "42883": ["permanent", "a required function does not exist; use PostgreSQL 12 or later"],
  // 22012 (division by zero) comes from the session mark check. The next two mean that prepared statements
  // are missing or belong to another client.
  "22012": ["permanent", SHARED, "CONFIG_INVALID"],
  "26000": ["permanent", SHARED, "CONFIG_INVALID"],
  "42P05": ["permanent", SHARED, "CONFIG_INVALID"],
  "57014": ["passing", "the statement was cancelled"],
  "57P01": ["passing", "the session was terminated by an administrator"],
  "57P02": ["passing", "the session ended because another server process crashed"],
  "57P03": ["passing", "the server is starting up or shutting down"],
  "57P04": ["passing", "the database was dropped"],
  XX000: ["passing", "the server or pooler reported an internal error"],
  "57P05": ["passing", "the session was silent for longer than its idle_session_timeout"],
};

/** Permanent connection failures, matched by the error code or message from Node.js or the driver. */
const CONNECTIONS: readonly (readonly [pattern: RegExp, text: string])[] = [
  [/^ERR_SSL_.*ALERT/, "the server rejected the TLS handshake; check the client certificate"],
  [
    /does not support SSL/,
    "the server does not support TLS; enable it on the server, or remove the TLS settings",
  ],
  [
    /password must be a (non-empty )?string/,
    "the server requires a password; set it in url or connection.password",
  ],
];

/** The SQLSTATE classes of transient errors. */
const TRANSIENT_CLASSES: ReadonlySet<string> = new Set(["08", "40", "53", "55", "57", "58"]);
/** The SQLSTATEs with which the server terminates a session. */
const SESSION_OVER: ReadonlySet<string> = new Set(["57P01", "57P02", "57P04", "57P05"]);
/** Supavisor's message for an unknown user or project. It uses XX000 for all errors. */
const NO_TENANT = /tenant.*not found/i;
export const NOT_PERMITTED = "42501";
const SQLSTATE = /^[0-9A-Z]{5}$/;

/** Classifies an error from the driver. `failure` describes an error that is from neither the server nor the network. */
export function classifyError(error: unknown, failure = "the connection failed"): PostgresFault {
  const { code, severity } = Object(error) as {
    readonly code?: unknown;
    readonly severity?: unknown;
  };
  if (typeof code !== "string" || typeof severity !== "string" || !SQLSTATE.test(code)) {
    return connectionFault(error, code, failure);
  }
  if (code === NOT_PERMITTED) return privilegeFault(error);
  const isUnknownTenant = code === "XX000" && NO_TENANT.test(redactedMessage(error));
  const [kind, meaning, ours] = MEANINGS[isUnknownTenant ? "28000" : code] ?? meaningOfClass(code);
  // The server's message can name users and hosts, so it is added only if the code does not explain the error.
  const isGeneric = MEANINGS[code] === undefined || (code === "XX000" && !isUnknownTenant);
  const text = isGeneric ? `${meaning}: ${redactedMessage(error)}` : meaning;
  const isEnd = SESSION_OVER.has(code);
  const isAnswer = !isEnd && !isFatal(error);
  return { kind, reason: code, text, code: ours, isAnswer, isEnd };
}

function privilegeFault(error: unknown): PostgresFault {
  const isAnswer = !isFatal(error);
  const text = isAnswer
    ? `the role lacks a required privilege (${redactedMessage(error)}); grant it, and run holdfast doctor to find others`
    : "the role may not connect; grant it CONNECT on the database, and remove any setting in options that it may not change";
  return { kind: "permanent", reason: NOT_PERMITTED, text, isAnswer, isEnd: false };
}

function connectionFault(error: unknown, code: unknown, failure: string): PostgresFault {
  const permanent = permissionFault(error) ?? certificateFault(error);
  if (permanent !== undefined) return permanent;
  const reason = typeof code === "string" && /^[A-Z][A-Z0-9_]+$/.test(code) ? code : "CONNECTION";
  const detail = reason === "CONNECTION" ? redactedMessage(error) : reason;
  const [, broken] = CONNECTIONS.find(([pattern]) => pattern.test(detail)) ?? [];
  if (broken !== undefined) return { kind: "permanent", reason, text: broken };
  // Omit the message of a system error, because it contains only the error code and the address.
  const isSystemError =
    reason !== "CONNECTION" && "syscall" in Object(error) && !("path" in Object(error));
  const text = isSystemError ? "the connection failed" : `${failure}: ${redactedMessage(error)}`;
  return { kind: "unknown", reason, text };
}

/** The error for settings that the driver rejects before connecting, such as a missing certificate file. */
export function invalidConnection(error: unknown): LockError {
  const message = `postgres: the driver rejected the connection settings: ${redactedMessage(error)}`;
  return new LockError("CONFIG_INVALID", message);
}

function meaningOfClass(code: string): Meaning {
  return TRANSIENT_CLASSES.has(code.slice(0, 2))
    ? ["passing", "the server reported a transient error"]
    : ["permanent", "the server rejected the statement"];
}

/** Adds the server's address to a fault, unless it is the response to a statement. */
export function faultAt(address: string | undefined, fault: PostgresFault): PostgresFault {
  return fault.isAnswer ? fault : withAddress(fault, address);
}

/** The fault for a timeout. */
export function noAnswer(text: string): PostgresFault {
  return { kind: "unknown", reason: "TIMEOUT", text };
}

/** The error for a request that was never sent because no session could be opened. */
export function notOpened(error: unknown, lockName: string): LockError {
  if (!LockError.is(error)) {
    return faultError("postgres", classifyError(error), { lockName, outcome: "not-applied" });
  }
  const { code, message, cause } = error;
  return new LockError(code, message, { lockName, cause });
}
