import type { LockError } from "@holdfast/core";
import { abortedError } from "@holdfast/core/provider";

/** An acquire request that the caller can abort. */
export interface AbortableRequest {
  readonly lockName: string;
  readonly signal: AbortSignal | undefined;
  /** False until a request has been sent to the server. */
  isSent: boolean;
}

/** The outcome is `unknown` once a request has been sent. */
export function aborted({ lockName, signal, isSent }: AbortableRequest): LockError {
  return abortedError("etcd", { lockName, signal, outcome: isSent ? "unknown" : "not-applied" });
}
