import type { StoreFault } from "@holdfast/core/lease-table";

/** The variables with which ECS and EKS Pod Identity configure their credential service. */
const SERVICE_VARIABLES = [
  "AWS_CONTAINER_CREDENTIALS_FULL_URI",
  "AWS_CONTAINER_CREDENTIALS_RELATIVE_URI",
];
/** A single credential provider of the SDK reports its service's failure only in the message. */
const SERVICE_FAILURE = /status: (5\d\d|429)|ECONN|ETIMEDOUT|EAI_AGAIN|TimeoutError/;

/**
 * Distinguishes missing credentials from an unavailable source. The SDK's provider chain reports both with the same
 * error. A provider has one instance, which outlives its clients.
 */
export class CredentialSource {
  #hasWorked = false;

  onSigned(): void {
    this.#hasWorked = true;
  }

  /** Returns undefined unless the error means that the SDK obtained no credentials. */
  faultOf(error: unknown): StoreFault | undefined {
    const { name: reason, message } = Object(error);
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
