import type { StoreFault } from "@holdfast/core/lease-table";
import { certificateFault, permissionFault, redactedMessage } from "@holdfast/core/provider";
import type { Operation } from "./dynamodb-client.ts";

export const NOT_FOUND = "ResourceNotFoundException";
export const CONDITION_FAILED = "ConditionalCheckFailedException";
export const ITEM_TOO_LARGE = "ITEM_TOO_LARGE";
export const UNRECOGNIZED_CLIENT = "UnrecognizedClientException";

const THROTTLED = /^(ProvisionedThroughputExceeded|Throttling|RequestLimitExceeded|LimitExceeded)/;
const BAD_CREDENTIALS = /^(UnrecognizedClient|InvalidSignature|MissingAuthentication|Incomplete)/;
/** A recovered identity provider or a finished transaction resolves these. */
const TRANSIENT = /^(IDPCommunication|TransactionConflict|ResourceInUse|ConditionalCheckFailed)/;

/** A classified failure. It has no `cause`, because the SDK's errors can quote the signed request. */
export class RequestError extends Error {
  override readonly name = "RequestError";
  readonly fault: StoreFault;

  constructor(fault: StoreFault) {
    super(fault.text);
    this.fault = fault;
  }
}

export function hasReason(error: unknown, reason: string): boolean {
  return error instanceof RequestError && error.fault.reason === reason;
}

export function isThrottled(error: unknown): boolean {
  const { name, $metadata } = Object(error);
  return THROTTLED.test(name) || $metadata?.httpStatusCode === 429;
}

/** Classifies an error of the SDK. The kind is `passing` for an unrecognized error, even if it may have been applied. */
export function faultOf(error: unknown, operation: Operation): StoreFault {
  if (error instanceof RequestError) return error.fault;
  const { name = "Error", code, message, $metadata } = Object(error);
  const status: number | undefined = $metadata?.httpStatusCode;
  const reason = String(status === undefined ? (code ?? name) : name);
  const fault = (kind: StoreFault["kind"], text: string): StoreFault => ({ kind, reason, text });
  if (/^Region is missing/.test(message)) {
    const text = "no AWS region is set; set the region option or AWS_REGION";
    return { kind: "permanent", reason: "NO_REGION", text, code: "CONFIG_INVALID" };
  }
  if (status === undefined) return permissionFault(error) ?? connectionFault(error, reason);
  if (isThrottled(error)) {
    return fault("passing", "DynamoDB throttled the request; check the table's capacity");
  }
  if (name === "AccessDeniedException") return fault("permanent", denialOf(message, operation));
  if (BAD_CREDENTIALS.test(name)) return { reason, ...signatureFault(message) };
  if (/^ExpiredToken/.test(name)) {
    const advice = "renew them, or use a credential provider that refreshes them";
    return fault("passing", `the AWS credentials have expired; ${advice}`);
  }
  if (name === "ValidationException" && /item size/i.test(message)) {
    const text = "the lock's item has reached DynamoDB's limit of 400 KB";
    return { kind: "passing", reason: ITEM_TOO_LARGE, text };
  }
  const isRejected = status >= 400 && status < 500 && !TRANSIENT.test(name);
  return fault(
    isRejected ? "permanent" : "passing",
    `${operation} failed with HTTP status ${status}`,
  );
}

function connectionFault(error: unknown, reason: string): StoreFault {
  const certificate = certificateFault(error);
  if (certificate === undefined) {
    const text = `the request failed: ${redactedMessage(error)}`;
    return { kind: "passing", reason, text, isOfSocket: true };
  }
  // This backend has no `tls` option.
  const text = certificate.text.replace(/tls\.ca.*/, "NODE_EXTRA_CA_CERTS to its file");
  return { ...certificate, text };
}

/** The SDK learns the time from a rejected signature, but does not always repeat the request. */
function signatureFault(message: string): Pick<StoreFault, "kind" | "text"> {
  return /^Signature (expired|not yet current)/.test(message)
    ? { kind: "passing", text: "DynamoDB rejected the signature's time; check this host's clock" }
    : { kind: "permanent", text: "DynamoDB rejected the credentials; check them and the region" };
}

function denialOf(message: string, operation: Operation): string {
  return /^KMS key/.test(message)
    ? "the account may not use the table's encryption key; allow kms:Decrypt on that key"
    : `the account may not call dynamodb:${operation}; holdfast schema prints the IAM policy`;
}

/** Classifies any rejection of the store. */
export function classifyError(error: unknown): StoreFault {
  if (error instanceof RequestError) return error.fault;
  return { kind: "unknown", reason: "UNEXPECTED", text: redactedMessage(error) };
}
