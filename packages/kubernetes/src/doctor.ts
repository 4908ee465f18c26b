import { type Finding, redactedMessage } from "@holdfast/core/provider";
import type { ApiClient } from "./api-client.ts";
import type { Access } from "./credentials.ts";
import { LABELS } from "./lease-object.ts";
import { leasesPath } from "./lease-service.ts";
import { VERBS } from "./role.ts";

const UNVERIFIED: Finding = {
  severity: "warning",
  what: "the API server's certificate is not verified, so another host can impersonate it and grant locks",
  remedy: "remove insecure-skip-tls-verify from the kubeconfig, and set certificate-authority",
};

/** Checks the permissions, the namespace and TLS. None of these requests stores an object. */
export async function findings(
  client: ApiClient,
  namespace: string,
  { server, request }: Access,
): Promise<readonly Finding[]> {
  const allowed = await Promise.all(VERBS.map((verb) => isAllowed(client, namespace, verb)));
  const denied = VERBS.filter((_, at) => !allowed[at]);
  const isUnverified = request.rejectUnauthorized === false && server.startsWith("https:");
  return [
    ...(denied.length === 0 ? [] : [deniedFinding(namespace, denied)]),
    ...(denied.includes("create") ? [] : await creationFindings(client, namespace)),
    ...(isUnverified ? [UNVERIFIED] : []),
  ];
}

function deniedFinding(namespace: string, verbs: readonly string[]): Finding {
  return {
    severity: "error",
    what: `the account lacks these verbs on Leases in the namespace ${namespace}: ${verbs.join(", ")}`,
    remedy:
      "apply the Role that holdfast schema prints, and bind it to an account that only this service uses. The Role covers every Lease in the namespace",
  };
}

async function isAllowed(client: ApiClient, namespace: string, verb: string): Promise<boolean> {
  const resourceAttributes = { namespace, verb, group: "coordination.k8s.io", resource: "leases" };
  const { body } = await client.send<{ readonly status: { readonly allowed: boolean } }>({
    method: "POST",
    path: "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews",
    body: { spec: { resourceAttributes } },
  });
  return body.status.allowed;
}

/** A dry run detects a missing namespace, an exhausted quota and an admission policy that rejects Leases. */
async function creationFindings(client: ApiClient, namespace: string): Promise<readonly Finding[]> {
  const { status, body } = await client.send({
    method: "POST",
    path: leasesPath(namespace),
    query: { dryRun: "All" },
    body: { metadata: { generateName: "holdfast-", labels: LABELS } },
    accepted: [400, 403, 404, 422],
  });
  if (status < 300) return [];
  return [
    {
      severity: "error",
      what: `a Lease cannot be created: ${redactedMessage(new Error(Object(body).message))}`,
      remedy:
        status === 404
          ? "create the namespace"
          : "check the namespace's quotas and admission policies",
    },
  ];
}
