import { socketsOf } from "../kernel-sockets.ts";
import type { OutageProfile } from "../outage-profile.ts";
import { type KubernetesDeployment, NAMESPACE, RBAC_PATH, ROLE, USER } from "./deployment.ts";

/** The administrator and the server itself are exempt from flow control, so this level has only the clients' requests. */
const RUNNING =
  /^apiserver_flowcontrol_current_(?:executing|inqueue)_requests\{.*priority_level="global-default".*\} (\d+)$/gm;

export const kubernetesOutages: OutageProfile<KubernetesDeployment> = {
  limits: {
    footprint: { connections: 16, requests: 16 },
    replacementsPerMinute: 80,
    recoveryMs: 15_000,
  },
  async footprint({ api, ownConnectionCount }) {
    const connections = Math.max(0, (socketsOf(api.address)?.open ?? 0) - ownConnectionCount);
    const counts = [...(await api.send({ path: "/metrics" })).matchAll(RUNNING)];
    return { connections, requests: counts.reduce((sum, [, count]) => sum + Number(count), 0) };
  },
  async prepare(id, { api }) {
    const { etcd } = api;
    if (id === "blocked") return { begin: () => etcd.pause(), end: () => etcd.resume() };
    if (id === "revoked") {
      return {
        begin: () => api.send({ method: "DELETE", path: `${RBAC_PATH}/rolebindings/${USER}` }),
        end: () => api.bindRole(NAMESPACE, ROLE, USER),
      };
    }
    const { header } = await etcd.ask("/v3/maintenance/status", {});
    const memberID = (header as { readonly member_id: string }).member_id;
    const alarm = (action: string) =>
      etcd.ask("/v3/maintenance/alarm", { action, memberID, alarm: "NOSPACE" });
    return { begin: () => alarm("ACTIVATE"), end: () => alarm("DEACTIVATE") };
  },
};
