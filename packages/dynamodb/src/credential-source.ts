import type { StoreFault } from "@holdfast/core/lease-table";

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
  #credentialProvider: unknown;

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

  /** After a rejection, the next client resolves its credentials again. */
  onFault({ kind, reason }: StoreFault): void {
    if (kind === "permanent" || /^ExpiredToken/.test(reason)) this.#credentialProvider = undefined;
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
