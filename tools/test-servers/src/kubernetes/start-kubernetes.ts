import { generateKeyPairSync } from "node:crypto";
import type { IncomingMessage } from "node:http";
import { request } from "node:https";
import { etcdPlan, soleMember } from "../etcd/plan.ts";
import { EtcdServer } from "../etcd/server.ts";
import { createCertificate } from "../harness/certificate.ts";
import type { LaunchPlan, ServerAddress } from "../harness/launch-plan.ts";
import { launchServer } from "../harness/launch-server.ts";
import type { LaunchedServer } from "../harness/launched-server.ts";
import type { ProgramKind } from "../harness/program-kind.ts";
import { ServerHandle } from "../harness/server-handle.ts";
import { until } from "../harness/until.ts";

/** The API server always runs locally, beside its etcd, so it has no image. */
export const kubernetesKind: ProgramKind = {
  name: "kubernetes",
  binary: "kube-apiserver",
  condaPackages: ["kubernetes-server"],
};

/** Each user's token is its name. Only `admin` has permissions at first. */
const TOKENS = 'admin,admin,1,"system:masters"\nlocker,locker,2\nstranger,stranger,3\n';
/** Bounds a request of the test itself, which can share two cores with twenty servers. */
const REQUEST_TIMEOUT_MS = 60_000;
const LEASE_REQUESTS = /^apiserver_request_total\{.*resource="leases".*verb="(\w+)".*\} (\S+)$/gm;

interface AdminRequest {
  readonly method?: string;
  readonly path: string;
  /** An object is sent as JSON, and a string as YAML. */
  readonly body?: object | string;
}

/** An API server without controllers or nodes. Stopping it leaves its etcd running. */
export class KubernetesServer extends ServerHandle {
  readonly etcd: EtcdServer;
  /** The server's self-signed certificate. */
  readonly ca: string;

  constructor(launched: LaunchedServer, etcd: EtcdServer, ca: string) {
    super(launched);
    this.etcd = etcd;
    this.ca = ca;
  }

  get url(): string {
    return `https://${this.host}:${this.port}`;
  }

  /** Sends a request as the administrator on a new connection, and returns the body. Rejects after an error status. */
  send(adminRequest: AdminRequest): Promise<string> {
    return send(this.address, this.ca, adminRequest);
  }

  /** The text of a kubeconfig for this server. `user` has the fields of a kubeconfig's user, such as `token`. */
  kubeconfig(user: object): string {
    const cluster = { server: this.url, "certificate-authority-data": btoa(this.ca) };
    return JSON.stringify({
      apiVersion: "v1",
      kind: "Config",
      clusters: [{ name: "test", cluster }],
      users: [{ name: "test", user }],
      contexts: [{ name: "test", context: { cluster: "test", user: "test" } }],
      "current-context": "test",
    });
  }

  /** Binds a Role to a user, and waits until the server has loaded the binding. */
  async bindRole(namespace: string, role: string, user: string): Promise<void> {
    await this.send({
      method: "POST",
      path: `/apis/rbac.authorization.k8s.io/v1/namespaces/${namespace}/rolebindings`,
      body: {
        metadata: { name: user },
        roleRef: { kind: "Role", name: role },
        subjects: [{ kind: "User", name: user }],
      },
    });
    const resourceAttributes = {
      namespace,
      verb: "get",
      group: "coordination.k8s.io",
      resource: "leases",
    };
    await until("the binding is in effect", async () => {
      const path = "/apis/authorization.k8s.io/v1/subjectaccessreviews";
      const review = await this.send({
        method: "POST",
        path,
        body: { spec: { user, resourceAttributes } },
      });
      return JSON.parse(review).status.allowed;
    });
  }

  /** The number of requests for Leases by verb. It includes the server's renewal of its own Lease every 10 seconds. */
  async leaseRequests(): Promise<Map<string, number>> {
    const counts = new Map<string, number>();
    for (const [, verb = "", count] of (await this.send({ path: "/metrics" })).matchAll(
      LEASE_REQUESTS,
    )) {
      counts.set(verb, (counts.get(verb) ?? 0) + Number(count));
    }
    return counts;
  }

  async version(): Promise<string> {
    return JSON.parse(await this.send({ path: "/version" })).gitVersion.slice(1);
  }
}

/**
 * Starts an API server and its etcd as local processes. The caller stops both. With `clientCa`, the server also accepts
 * client certificates from that authority.
 */
export async function startKubernetes({
  clientCa,
}: {
  readonly clientCa?: string;
} = {}): Promise<KubernetesServer> {
  const certificate = await createCertificate();
  const launchedEtcd = await launchServer({ ...etcdPlan({}, soleMember()), isLocalOnly: true });
  const etcd = new EtcdServer(launchedEtcd, undefined);
  const { privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  const files = {
    "server.crt": certificate.certificatePem,
    "server.key": certificate.keyPem,
    "accounts.key": privateKey.export({ type: "sec1", format: "pem" }).toString(),
    "tokens.csv": TOKENS,
    ...(clientCa && { "clients.crt": clientCa }),
  };
  try {
    const launched = await launchServer({
      kind: { ...kubernetesKind, image: "none" },
      isLocalOnly: true,
      files,
      command: commandOn(etcd, clientCa !== undefined),
      isReady: async (address) =>
        (await send(address, certificate.certificatePem, { path: "/readyz" })) === "ok",
    });
    return new KubernetesServer(launched, etcd, certificate.certificatePem);
  } catch (error) {
    await etcd.stop();
    throw error;
  }
}

function commandOn(etcd: EtcdServer, hasClientCa: boolean): LaunchPlan["command"] {
  return ({ host, port, filesDir }, program) => [
    ...[program, "--etcd-servers", etcd.url, "--secure-port", String(port)],
    // The reconciler of the `kubernetes` Service rejects a loopback address.
    ...["--bind-address", host, "--advertise-address", host, "--endpoint-reconciler-type", "none"],
    ...["--tls-cert-file", `${filesDir}/server.crt`],
    ...["--tls-private-key-file", `${filesDir}/server.key`],
    ...(hasClientCa ? ["--client-ca-file", `${filesDir}/clients.crt`] : []),
    ...["--token-auth-file", `${filesDir}/tokens.csv`, "--authorization-mode", "RBAC"],
    ...["--service-account-key-file", `${filesDir}/accounts.key`],
    ...["--service-account-signing-key-file", `${filesDir}/accounts.key`],
    ...["--service-account-issuer", `https://${host}:${port}`],
    ...["--service-cluster-ip-range", "10.0.0.0/24", "--profiling=false"],
  ];
}

async function send(
  { host, port }: ServerAddress,
  ca: string,
  { method = "GET", path, body = "" }: AdminRequest,
): Promise<string> {
  const isYaml = typeof body === "string";
  const headers = {
    authorization: "Bearer admin",
    // `/version` rejects YAML with status 415, even without a body.
    "content-type": isYaml && body !== "" ? "application/yaml" : "application/json",
  };
  const signal = AbortSignal.timeout(REQUEST_TIMEOUT_MS);
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    request({ host, port, ca, method, path, headers, signal, agent: false }, resolve)
      .on("error", reject)
      .end(isYaml ? body : JSON.stringify(body));
  });
  const text = Buffer.concat(await response.toArray()).toString();
  if (Number(response.statusCode) < 300) return text;
  throw new Error(`${method} ${path} failed with status ${response.statusCode}: ${text}`);
}
