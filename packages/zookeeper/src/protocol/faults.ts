import { LockError } from "@holdfast/core";
import { type Fault, faultError } from "@holdfast/core/provider";

/** A failure inside the adapter. {@link toLockError} converts it for callers. */
export class Failure extends Error {
  readonly fault: Fault;

  constructor(fault: Fault) {
    super(fault.text);
    this.fault = fault;
  }
}

export const CLOSED: Fault = {
  kind: "permanent",
  code: "PROVIDER_CLOSED",
  reason: "CLOSED",
  text: "the provider is closed",
};
export const CONNECTION_LOSS: Fault = {
  kind: "unknown",
  reason: "CONNECTION_LOSS",
  text: "the connection was closed",
};
export const SILENT: Fault = {
  kind: "unknown",
  reason: "TIMEOUT",
  text: "the connection did not respond, although a new one did",
};
export const SESSION_EXPIRED: Fault = transient("SESSION_EXPIRED", "the session has expired");
export const AUTH_FAILED: Fault = permanent(
  "AUTH_FAILED",
  "authentication failed, and SASL is not supported; set a user name and password, and enable digest authentication on the servers. If they require SASL, use another ensemble or backend. If you instead list digest in enforce.auth.schemes and unset sessionRequireClientSASLAuth, anyone can connect with any password",
);

/** By `KeeperException.Code`. */
const FAULTS: Readonly<Record<string, Fault>> = {
  "-4": CONNECTION_LOSS,
  "-6": permanent("UNIMPLEMENTED", "the server is too old; use ZooKeeper 3.6 or later"),
  "-8": permanent("BAD_ARGUMENTS", "the server rejected the path; check chroot and prefix"),
  "-102": permanent(
    "NO_AUTH",
    "access was denied; check the user name, the password and the ACLs of the chroot and prefix nodes",
  ),
  "-108": permanent("EPHEMERAL_PARENT", "the path contains an ephemeral node; use another prefix"),
  "-112": SESSION_EXPIRED,
  "-114": permanent(
    "INVALID_ACL",
    "the server rejected the ACL; enable digest authentication on every server",
  ),
  "-115": AUTH_FAILED,
  "-120": permanent(
    "LOCAL_SESSION",
    "local sessions cannot hold locks; set localSessionsUpgradingEnabled=true on the servers, which lets every client create ephemeral nodes",
  ),
  "-124": AUTH_FAILED,
  "-125": permanent("QUOTA_EXCEEDED", "the path has reached its hard quota; raise the quota"),
};

export function faultOfCode(code: number): Fault {
  const text = `the request failed with error code ${code}; see the server's log`;
  return FAULTS[code] ?? { kind: "unknown", reason: "SERVER_ERROR", text };
}

export function permanent(reason: string, text: string): Fault {
  return { kind: "permanent", reason, text };
}

export function transient(reason: string, text: string): Fault {
  return { kind: "passing", reason, text };
}

export function isRetryable(error: unknown): error is Failure {
  return error instanceof Failure && error.fault.kind !== "permanent";
}

export function hasReason(error: unknown, reason: string): boolean {
  return error instanceof Failure && error.fault.reason === reason;
}

export type ErrorContext = Parameters<typeof faultError>[2];

export function toLockError(error: unknown, context?: ErrorContext): LockError {
  if (LockError.is(error)) return error;
  const fault: Fault =
    error instanceof Failure
      ? error.fault
      : { kind: "unknown", reason: "UNEXPECTED", text: String(error) };
  const text = fault.address === undefined ? fault.text : `${fault.text} (${fault.address})`;
  return faultError("zookeeper", { ...fault, text }, context);
}
