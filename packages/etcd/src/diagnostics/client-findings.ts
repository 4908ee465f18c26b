import type { Finding } from "@holdfast/core/provider";
import type { EtcdClient } from "../protocol/etcd-client.ts";

/** The private fields in which etcd3 1.x stores its fault-handling policies. */
interface WithPolicies {
  readonly pool?: {
    readonly globalPolicy?: object;
    readonly hosts?: readonly { readonly faultHandling?: object }[];
  };
}

const REMEDY =
  "pass hosts to etcd() instead of a client, or create a client that is used only for locks: " +
  "new Etcd3({ hosts, faultHandling: { host: () => noop, global: noop } }), with noop from cockatiel";

/** Reports retry and circuit-breaker policies on a user-supplied client. */
export function clientFindings(client: EtcdClient): readonly Finding[] {
  const { pool } = client as WithPolicies;
  const findings: Finding[] = [];
  if (isNamed(pool?.globalPolicy, "RetryPolicy")) {
    const what = "the client retries calls that may have taken effect (faultHandling.global)";
    findings.push({ severity: "warning", what, remedy: REMEDY });
  }
  if (pool?.hosts?.some(({ faultHandling }) => isNamed(faultHandling, "CircuitBreakerPolicy"))) {
    const what =
      "the client's circuit breaker blocks calls for seconds after failures (faultHandling.host)";
    findings.push({ severity: "warning", what, remedy: REMEDY });
  }
  return findings;
}

function isNamed(policy: object | undefined, name: string): boolean {
  return policy?.constructor.name === name;
}
