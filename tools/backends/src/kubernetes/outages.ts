import { socketsOf } from "../kernel-sockets.ts";
import type { OutageProfile } from "../outage-profile.ts";
import { type KubernetesDeployment, NAMESPACE, RBAC_PATH, ROLE, USER } from "./deployment.ts";

/** The administrator and the server itself are exempt from flow control, so this level has only the clients' requests. */
const WAITING_AND_EXECUTING = /^global-default,(?:[^,]*,){3} *(\d+), *(\d+),/m;
/** Unlike `/metrics`, this path responds while etcd is paused. */
const LEVELS_PATH = "/debug/api_priority_and_fairness/dump_priority_levels";

export const kubernetesOutages: OutageProfile<KubernetesDeployment> = {
  limits: {
    footprint: { connections: 16, requests: 16 },
    replacementsPerMinute: 80,
  },
  async footprint({ api, ownConnectionCount }) {
    const connections = Math.max(0, (socketsOf(api.address)?.open ?? 0) - ownConnectionCount);
    const [, waiting, executing] =
      WAITING_AND_EXECUTING.exec(await api.send({ path: LEVELS_PATH })) ?? [];
    if (waiting === undefined) throw new Error("the API server has not loaded its priority levels");
    return { connections, requests: Number(waiting) + Number(executing) };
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
