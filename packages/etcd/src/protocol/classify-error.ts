import { LockError, type Outcome } from "@holdfast/core";
import type { Fault } from "@holdfast/core/provider";
import { certificateFault, permissionFault } from "@holdfast/core/provider";

/** A classified etcd or driver error. `reason` is a code such as `NOSPACE` or `AUTH`, or a gRPC status. */
export interface EtcdFault extends Fault {
  /** True if the fault is specific to the endpoint and nothing was applied, so failover is safe. */
  readonly isOfEndpoint?: boolean;
  /** True if the request can succeed after a new login. */
  readonly isLoginStale?: boolean;
}

/** Fault kinds that allow an immediate retry. */
const REMEDIES = {
  unsent: { kind: "passing", isOfEndpoint: true },
  stale: { kind: "passing", isLoginStale: true },
} as const;

type Classification = readonly [
  kind: Fault["kind"] | keyof typeof REMEDIES,
  reason: string,
  text: string,
];

/** Messages of etcd 3.4 to 3.6 and grpc-js 1.x. The error classes differ between versions. */
const MESSAGES: readonly (readonly [RegExp, ...Classification])[] = [
  [
    /database space exceeded/,
    "permanent",
    "NOSPACE",
    "the server's database is full (NOSPACE); raise its quota, or compact and defragment it; then disarm the alarm, and enable auto-compaction. Compacting discards the history of all keys",
  ],
  [
    /permission denied/,
    "permanent",
    "PERMISSION",
    "the user lacks a permission; run holdfast doctor for details",
  ],
  [
    /revision of auth store is old/,
    "stale",
    "LOGIN",
    "the auth token is stale because users or roles have changed",
  ],
  [/authentication failed/, "permanent", "AUTH", "the user name or password is wrong"],
  [
    /user name is empty/,
    "permanent",
    "AUTH",
    "the server requires a user and password; set them in the URL, or in the auth option of etcd()",
  ],
  [/invalid auth token/, "stale", "LOGIN", "the server rejected the auth token"],
  [
    /authentication is not enabled/,
    "permanent",
    "AUTH",
    "authentication is disabled on the server; remove the user and password from the URL, or the auth option of etcd()",
  ],
  [/requested lease not found/, "passing", "LEASE", "the lease has expired or was revoked"],
  [/too many operations/, "permanent", "TXN_OPS", "the server's --max-txn-ops is too small"],
  [
    /request is too large/,
    "permanent",
    "TOO_LARGE",
    "the server's --max-request-bytes is too small",
  ],
  [/no leader/, "passing", "NO_LEADER", "the cluster has no leader"],
  [/too many requests/, "passing", "OVERLOAD", "the server is overloaded"],
  [
    /not supported for learner/,
    "unsent",
    "LEARNER",
    "the endpoint is a learner; add a voting member to hosts",
  ],
  [
    /Last error: (Failed to connect|.*before secure TLS|.*ECONNRESET)/,
    "unsent",
    "UNAVAILABLE",
    "the server closed the connection immediately and may still be starting; if this persists, use https:// if it requires TLS and http:// otherwise (in a URL, etcds:// and etcd://)",
  ],
  [
    /No connection established|Name resolution failed|ECONNREFUSED/,
    "unsent",
    "UNAVAILABLE",
    "could not connect; check the address and that etcd is running",
  ],
  [/Waiting for LB pick/, "unsent", "UNAVAILABLE", "the connection attempt timed out"],
  [/client was already closed/, "unsent", "CLOSED", "the client is closed"],
  [/circuit breaker is open/, "unsent", "UNAVAILABLE", "the client's circuit breaker is open"],
];

/** Fallback classification by gRPC status code. */
const STATUSES: Readonly<Record<number, Classification>> = {
  1: ["unknown", "CANCELLED", "the call was cancelled"],
  3: ["permanent", "INVALID_ARGUMENT", "the server rejected the request"],
  4: ["unknown", "DEADLINE_EXCEEDED", "the request timed out"],
  5: ["permanent", "NOT_FOUND", "the server did not find the requested resource"],
  7: ["permanent", "PERMISSION", "the user lacks a permission; run holdfast doctor for details"],
  8: ["unknown", "RESOURCE_EXHAUSTED", "the server has exhausted a resource"],
  9: ["permanent", "FAILED_PRECONDITION", "the server rejected the request"],
  12: [
    "permanent",
    "UNIMPLEMENTED",
    "the server does not support this request; etcd 3.4 or later is required",
  ],
  14: ["unknown", "UNAVAILABLE", "the server is not available"],
  16: ["permanent", "AUTH", "the server rejected the credentials"],
};
const OTHER: Classification = ["unknown", "UNKNOWN", "the call failed"];

/** grpc-js discards the cause of a failed DNS lookup, so `permissionFault` cannot recognize it. */
const LOOKUP_DENIED: EtcdFault = {
  kind: "permanent",
  reason: "ERR_ACCESS_DENIED",
  text: "the permission model denied the DNS lookup; start Node.js with --allow-net",
  isOfEndpoint: true,
};

/** Matches the status code in a grpc-js message. etcd3 keeps the message when it wraps the error. */
const STATUS = /(?:^|\b)(\d{1,2}) [A-Z_]+:/;

/** Classifies a driver error by message and status code, because error classes differ between versions. */
export function classifyError(error: unknown): EtcdFault {
  const permanent = permissionFault(error) ?? certificateFault(error);
  if (permanent !== undefined) return { ...permanent, isOfEndpoint: true };
  const { message, code } = error as { readonly message?: unknown; readonly code?: unknown };
  const details = typeof message === "string" ? message : "";
  if (details.includes("Name resolution failed") && isNetworkDenied()) return LOOKUP_DENIED;
  const [, ...known] = MESSAGES.find(([pattern]) => pattern.test(details)) ?? [];
  const status = typeof code === "number" ? code : Number(STATUS.exec(details)?.[1]);
  const [kind, reason, text] =
    known.length > 0 ? (known as Classification) : (STATUSES[status] ?? OTHER);
  return { ...(isRemedy(kind) ? REMEDIES[kind] : { kind }), reason, text };
}

/** `--permission-audit` also reports a missing permission, but does not enforce it. */
function isNetworkDenied(): boolean {
  if (process.permission?.has("net") !== false) return false;
  const flags = [...process.execArgv, ...(process.env["NODE_OPTIONS"]?.split(" ") ?? [])];
  return flags.includes("--permission");
}

function isRemedy(kind: Classification[0]): kind is keyof typeof REMEDIES {
  return kind in REMEDIES;
}

/** Returns the `Fault.reason` behind a LockError, if any. */
export function reasonOf(error: unknown): unknown {
  const cause = LockError.is(error) ? error.cause : undefined;
  return (cause as { readonly code?: unknown } | undefined)?.code;
}

/** Copies the error of a supporting request, replacing its outcome with the outcome for the lock. */
export function withOutcome(error: unknown, lockName: string, outcome: Outcome): unknown {
  if (!LockError.is(error) || error.code === "PROVIDER_CLOSED") return error;
  const { code, message, cause } = error;
  return new LockError(code, message, { lockName, cause, outcome });
}
