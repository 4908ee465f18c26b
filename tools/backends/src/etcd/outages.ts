import { EtcdCluster, type EtcdServer, until } from "@holdfast/test-servers";
import { hostsOf, urlPerHost } from "../fixture.ts";
import { socketsOf } from "../kernel-sockets.ts";
import {
  ACCOUNT,
  type Footprint,
  largestFootprint,
  type OutageProfile,
  type ServerOutage,
  type SharedClient,
  withAccount,
} from "../outage-profile.ts";
import type { EtcdDeployment } from "./faults.ts";

const ROOT = { name: "root", password: "root-password" };

export const etcdOutages: OutageProfile<EtcdDeployment> = {
  limits: {
    // A provider has two connections. The count also includes the probe's own.
    footprint: { connections: 3, requests: 256 },
    replacementsPerMinute: 6,
    providerRetriesMs: 3_000,
  },
  footprint: ({ servers }) => largestFootprint(servers, footprintOn),
  async prepare(id, { servers, url }) {
    const [server, ...others] = servers as [EtcdServer, ...EtcdServer[]];
    if (id === "revoked") return await revoked(server, url);
    if (id === "blocked") {
      // A member without a quorum accepts requests and cannot complete them.
      return {
        url: `etcd://${hostsOf([server])}`,
        begin: () => Promise.all(others.map((member) => member.pause())),
        end: () => Promise.all(others.map((member) => member.resume())),
        footprint: () => footprintOn(server),
      };
    }
    const { header } = await server.ask("/v3/maintenance/status", {});
    const memberID = (header as { readonly member_id: string }).member_id;
    const alarm = (action: string) =>
      server.ask("/v3/maintenance/alarm", { action, memberID, alarm: "NOSPACE" });
    return { begin: () => alarm("ACTIVATE"), end: () => alarm("DEACTIVATE") };
  },
  members: {
    leader: (deployment) => leaderOf(deployment),
    successor: leaderOf,
    isFollowerRelay: true,
    async follower(deployment) {
      const leader = await leaderOf(deployment);
      return deployment.servers.find((member) => member !== leader) as EtcdServer;
    },
  },
  shareClient,
};

/** Waits until a member other than `failed` is the leader. */
async function leaderOf({ servers }: EtcdDeployment, failed?: unknown): Promise<EtcdServer> {
  const others = new EtcdCluster(servers.filter((member) => member !== failed));
  let leader: EtcdServer | undefined;
  await until("a member is the leader", async () => {
    leader = await others.leader();
    return leader !== undefined;
  });
  return leader as EtcdServer;
}

async function shareClient(url: string): Promise<SharedClient> {
  const { etcd } = await import("@holdfast/etcd");
  const { Etcd3 } = await import("etcd3");
  const client = new Etcd3({ hosts: [...urlPerHost(url, "http")] });
  return { provider: etcd({ client }), [Symbol.asyncDispose]: async () => client.close() };
}

async function revoked(server: EtcdServer, url: string): Promise<ServerOutage> {
  const addUser = async (login: typeof ROOT, token?: string): Promise<void> => {
    await post(server, { path: "user/add", body: login, token });
    await post(server, { path: "user/grant", body: { user: login.name, role: "root" }, token });
  };
  const logIn = async () => (await post(server, { path: "authenticate", body: ROOT })).token;
  const account = { name: ACCOUNT.user, password: ACCOUNT.password };
  await post(server, { path: "role/add", body: { name: "root" } });
  await addUser(ROOT);
  await addUser(account);
  await post(server, { path: "enable", body: {} });
  return {
    url: withAccount(url),
    begin: async () =>
      post(server, { path: "user/delete", body: { name: account.name }, token: await logIn() }),
    end: async () => addUser(account, await logIn()),
  };
}

interface AuthRequest {
  readonly path: string;
  readonly body: object;
  readonly token?: string | undefined;
}

async function post(
  server: EtcdServer,
  { path, body, token }: AuthRequest,
): Promise<{ readonly token?: string }> {
  const response = await fetch(`${server.url}/v3/auth/${path}`, {
    method: "POST",
    body: JSON.stringify(body),
    headers: { connection: "close", ...(token && { authorization: token }) },
  });
  const text = await response.text();
  if (!response.ok) throw new Error(`etcd rejected ${path}: ${text}`);
  return JSON.parse(text);
}

/** etcd has no metric for connections, so they are counted in the kernel. */
async function footprintOn(server: EtcdServer): Promise<Footprint> {
  const sockets = socketsOf(server.address);
  const metrics = await server.metrics();
  const total = (name: string): number =>
    [...metrics.matchAll(new RegExp(`^${name}\\{.*\\} (\\S+)$`, "gm"))].reduce(
      (sum, [, value]) => sum + Number(value),
      0,
    );
  // A local server's JSON gateway keeps one connection to the same port.
  const gatewayCount = server.source === "local" ? 1 : 0;
  return {
    connections: Math.max(0, (sockets?.open ?? 0) - gatewayCount),
    requests: total("grpc_server_started_total") - total("grpc_server_handled_total"),
  };
}
