import { STATUS_CODES } from "node:http";
import type { StoreFault } from "@holdfast/core/lease-table";
import { certificateFault, permissionFault, redactedMessage } from "@holdfast/core/provider";

interface Details {
  readonly retryAfterMs?: number | undefined;
  /** Whether the API server has accepted this provider's credentials before. */
  readonly hasAuthenticated?: boolean;
}

/** A response that the caller did not expect. `body` is the API server's `Status` object, if it sent one. */
export class ApiError extends Error {
  readonly status: number;
  readonly details: Details;

  constructor(status: number, body: unknown, details: Details = {}) {
    // An API server that is overloaded or shutting down responds in plain text.
    const plain = status === 429 || status >= 500 ? STATUS_CODES[status] : undefined;
    super(Object(body).message ?? plain ?? "the response is not from a Kubernetes API server");
    this.status = status;
    this.details = details;
  }
}

type Meaning = Pick<StoreFault, "kind" | "text" | "code">;

const TOO_LARGE: Meaning = {
  kind: "permanent",
  text: "the lock has too many holders and waiters for one Lease",
  code: "LIMIT_EXCEEDED",
};

/** The API server also returns 401 while its authenticator is unavailable, and on EKS while it is being replaced. */
const AUTHENTICATION_INTERRUPTED: Meaning = {
  kind: "passing",
  text: "authentication failed after it had worked; check the cluster's authenticator, and whether the credentials were revoked",
};

const ANONYMOUS: Meaning = {
  kind: "permanent",
  text: "the request had no credentials; set a token, a client certificate or an exec plugin in the kubeconfig",
};

const NOT_AUTHORIZED: Meaning = {
  kind: "permanent",
  text: "access was denied; apply and bind the Role that holdfast schema prints",
};

/** The API server sends these statuses only for requests that it has not applied. */
const MEANINGS: Readonly<Record<number, Meaning>> = {
  400: { kind: "permanent", text: "the API server rejected the request" },
  401: {
    kind: "permanent",
    text: "authentication failed; check the kubeconfig or the service account",
  },
  403: {
    kind: "permanent",
    text: "the request was forbidden; check the namespace's quotas and admission policies",
  },
  404: { kind: "permanent", text: "check the namespace and the server's address" },
  410: { kind: "passing", text: "the listing has expired" },
  413: TOO_LARGE,
  422: { kind: "permanent", text: "the API server rejected the Lease" },
  429: { kind: "passing", text: "the API server is limiting requests" },
};

export function classifyError(error: unknown): StoreFault {
  if (!(error instanceof ApiError)) {
    const denial = permissionFault(error);
    if (denial !== undefined) return denial;
    const { code = "CONNECTION" } = Object(error);
    const text = `the connection failed: ${redactedMessage(error)}`;
    const certificate = certificateFault(error);
    if (certificate === undefined)
      return { kind: "unknown", reason: String(code), text, isOfSocket: true };
    return { ...certificate, text: inKubeconfigTerms(certificate.text) };
  }
  // A write that timed out on the server may still be committed.
  const { text, ...rest } = meaningOf(error) ?? { kind: "unknown", text: "the request failed" };
  return {
    ...rest,
    reason: `HTTP_${error.status}`,
    text: `${text} (${redactedMessage(error)})`,
    retryAfterMs: error.details.retryAfterMs,
  };
}

/** This backend has no `tls` option. */
function inKubeconfigTerms(advice: string): string {
  return advice
    .replace(/tls\.ca.*/, "certificate-authority in the kubeconfig")
    .replace("as PEM text", "in PEM files")
    .replace(
      /tls\.cert and tls\.key(, or .*)?/,
      "the kubeconfig's client-certificate and client-key",
    );
}

function meaningOf({ status, message, details }: ApiError): Meaning | undefined {
  if (status === 401 && details.hasAuthenticated) return AUTHENTICATION_INTERRUPTED;
  if (status === 403 && message.includes('"system:anonymous"')) return ANONYMOUS;
  if (status === 403 && / cannot \w+ resource /.test(message)) return NOT_AUTHORIZED;
  if (status === 422 && /too long/i.test(message)) return TOO_LARGE;
  return MEANINGS[status];
}
