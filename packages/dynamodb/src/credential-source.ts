import type { StoreFault } from "@holdfast/core/lease-table";
import { UNRECOGNIZED_CLIENT } from "./request-error.ts";

/** The variables with which ECS and EKS Pod Identity configure their credential service. */
const SERVICE_VARIABLES = [
  "AWS_CONTAINER_CREDENTIALS_FULL_URI",
  "AWS_CONTAINER_CREDENTIALS_RELATIVE_URI",
];
/** A single credential provider of the SDK reports its service's failure only in the message. */
const SERVICE_FAILURE = /status: (5\d\d|429)|ECONN|ETIMEDOUT|EAI_AGAIN|TimeoutError/;

/**
 * What the successive clients of one provider know about their credentials. It passes the SDK's cache from client to
 * client, and distinguishes missing credentials from an unavailable source, which the SDK reports with the same error.
 */
export class CredentialSource {
  #hasWorked = false;
  #isAccepted = false;
  #credentialProvider: unknown;

  /** True from a successful request until DynamoDB does not recognize the credentials. */
  get isAccepted(): boolean {
    return this.#isAccepted;
  }

  /** Returns the credential provider for a new client. It is passed on again only after it has signed, because it can hang. */
  take(): unknown {
    const credentialProvider = this.#credentialProvider;
    this.#credentialProvider = undefined;
    return credentialProvider;
  }

  onSigned(credentialProvider: unknown): void {
    this.#hasWorked = true;
    this.#credentialProvider = credentialProvider;
  }

  onAccepted(): void {
    this.#isAccepted = true;
  }

  /** After a rejection, the next client resolves its credentials again. */
  onFault({ kind, reason }: StoreFault): void {
    const isUnrecognized = reason === UNRECOGNIZED_CLIENT;
    if (isUnrecognized) this.#isAccepted = false;
    if (kind === "permanent" || isUnrecognized || /^ExpiredToken/.test(reason)) {
      this.#credentialProvider = undefined;
    }
  }

  /**
   * Returns undefined unless the error means that the SDK obtained no credentials, or that working credentials were
   * not recognized. `wasAccepted` is the value of {@link isAccepted} when the request was sent.
   */
  faultOf(error: unknown, wasAccepted: boolean): StoreFault | undefined {
    const { name: reason, message } = Object(error);
    // AWS lists this error as retryable. It is permanent if the retry, which is sent after this rejection, gets it too.
    if (reason === UNRECOGNIZED_CLIENT && wasAccepted) {
      const text = "DynamoDB rejected credentials that had worked; check whether they were revoked";
      return { kind: "passing", reason, text };
    }
    if (reason !== "CredentialsProviderError") return undefined;
    const isConfigured = SERVICE_VARIABLES.some((variable) => process.env[variable]);
    if (this.#hasWorked || isConfigured || SERVICE_FAILURE.test(message)) {
      const text = "the AWS SDK could not obtain credentials; check the service that issues them";
      return { kind: "passing", reason, text };
    }
    const text = "the AWS SDK found no credentials; set them in its environment";
    return { kind: "permanent", reason, text };
  }
}
