import { generateKeyPairSync, randomBytes } from "node:crypto";
import type { Certificate } from "../harness/certificate.ts";
import type { LaunchPlan, ProbeTarget, ServerLocation } from "../harness/launch-plan.ts";
import type { ServerKind } from "../harness/server-kind.ts";
import type { EtcdOptions } from "./options.ts";
import { type EtcdTrust, requestEtcd } from "./request.ts";

export const etcdKind: ServerKind = {
  name: "etcd",
  binary: "etcd",
  debianPackages: ["etcd-server", "etcd-client"],
  image: "quay.io/coreos/etcd:v3.4.23",
};

/** Timeout of one readiness probe. It is short because the probe is retried. */
const PROBE_TIMEOUT_MS = 1_000;

/** A single-member cluster has no peers, so any port works. */
const PEER_URL = "http://127.0.0.1:0";

/** A member's cluster configuration. */
export interface EtcdMembership {
  readonly name: string;
  readonly listenPeerUrl: string;
  /** The peer URL that it advertises. */
  readonly peerUrl: string;
  /** Comma-separated `name=url` pairs of all members. */
  readonly cluster: string;
  /** Joins a running cluster as a non-voting member. */
  readonly isLearner?: boolean;
}

/** The certificate that a TLS server presents, and the one that it requires from clients. */
export interface EtcdCertificates {
  readonly server: Certificate;
  readonly client: Certificate;
}

/** The configuration of a single-member cluster. */
export function soleMember(): EtcdMembership {
  const name = newMemberName();
  return { name, listenPeerUrl: PEER_URL, peerUrl: PEER_URL, cluster: `${name}=${PEER_URL}` };
}

export function newMemberName(): string {
  return `holdfast-${randomBytes(6).toString("hex")}`;
}

export function etcdPlan(
  { args = [], hasJwt = false }: EtcdOptions,
  { name, listenPeerUrl, peerUrl, cluster, isLearner = false }: EtcdMembership,
  certificates?: EtcdCertificates,
): LaunchPlan {
  const scheme = certificates === undefined ? "http" : "https";
  const trust = certificates && trustOf(certificates);
  return {
    kind: etcdKind,
    isLocalOnly: peerUrl !== PEER_URL,
    files: { ...filesOf(certificates), ...(hasJwt && tokenKeys()) },
    command: (location, program) => [
      program,
      "--name",
      name,
      "--data-dir",
      `${location.dataDir}/etcd`,
      "--listen-client-urls",
      `${scheme}://${location.host}:${location.port}`,
      "--advertise-client-urls",
      `${scheme}://${location.host}:${location.port}`,
      "--listen-peer-urls",
      listenPeerUrl,
      "--initial-advertise-peer-urls",
      peerUrl,
      "--initial-cluster",
      cluster,
      "--initial-cluster-state",
      isLearner ? "existing" : "new",
      "--logger",
      "zap",
      "--log-level",
      "warn",
      ...(certificates === undefined ? [] : certificateArguments(location)),
      ...(hasJwt ? tokenArguments(location) : []),
      ...args,
    ],
    isReady: (target) => (isLearner ? hasJoined(target) : isReady(target, name, trust)),
  };
}

/** The CA, certificate and key that a client of this server needs. */
export function trustOf({ server, client }: EtcdCertificates): EtcdTrust {
  return { ca: server.certificatePem, cert: client.certificatePem, key: client.keyPem };
}

function filesOf(certificates: EtcdCertificates | undefined): Readonly<Record<string, string>> {
  if (certificates === undefined) return {};
  const { server, client } = certificates;
  return {
    "server.crt": server.certificatePem,
    "server.key": server.keyPem,
    // The JSON gateway connects as a client and presents the server's certificate.
    "clients.crt": client.certificatePem + server.certificatePem,
  };
}

function certificateArguments({ filesDir }: ServerLocation): readonly string[] {
  return [
    "--cert-file",
    `${filesDir}/server.crt`,
    "--key-file",
    `${filesDir}/server.key`,
    "--client-cert-auth",
    "--trusted-ca-file",
    `${filesDir}/clients.crt`,
  ];
}

/** The key pair that signs and verifies JWTs. */
function tokenKeys(): Readonly<Record<string, string>> {
  const { publicKey, privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  return {
    "token.key": privateKey.export({ type: "sec1", format: "pem" }).toString(),
    "token.pub": publicKey.export({ type: "spki", format: "pem" }).toString(),
  };
}

function tokenArguments({ filesDir }: ServerLocation): readonly string[] {
  const keys = `pub-key=${filesDir}/token.pub,priv-key=${filesDir}/token.key`;
  return ["--auth-token", `jwt,${keys},sign-method=ES256`];
}

/** Checks the member name too, because another server may have taken the port. */
async function isReady(target: ProbeTarget, name: string, trust?: EtcdTrust): Promise<boolean> {
  const options = { timeoutMs: PROBE_TIMEOUT_MS, trust };
  const health = JSON.parse(await requestEtcd(target, "/health", options));
  if (String(health.health) !== "true") return false;
  const list = await requestEtcd(target, "/v3/cluster/member/list", { ...options, body: {} }).catch(
    (error: Error) => error.message,
  );
  // With authentication enabled, newer versions reject anonymous member lists.
  if (list.includes("user name is empty")) return true;
  const { header, members } = JSON.parse(list) as {
    readonly header: { readonly member_id: string };
    readonly members: readonly { readonly ID: string; readonly name?: string }[];
  };
  return members.some((member) => member.ID === header.member_id && member.name === name);
}

/** Uses the status request because a learner rejects most others. */
async function hasJoined(target: ProbeTarget): Promise<boolean> {
  const options = { timeoutMs: PROBE_TIMEOUT_MS, body: {} };
  const status = JSON.parse(await requestEtcd(target, "/v3/maintenance/status", options));
  return status.isLearner === true;
}
