import type { ZookeeperEnsemble, ZookeeperServer } from "@holdfast/test-servers";
import type { Fault, Scene } from "../chaos/fault.ts";
import { breakFor } from "../chaos/fault-steps.ts";
import type { Deployment } from "../fixture.ts";

export type ZookeeperDeployment = Deployment<ZookeeperServer> &
  Pick<ZookeeperEnsemble, "leader" | "linksOf">;

export const zookeeperFaults: readonly Fault<ZookeeperDeployment>[] = [
  {
    id: "leader-killed",
    about: "the leader is killed with SIGKILL and restarted with its data",
    async inflict(scene) {
      const leader = await scene.deployment.leader();
      await disrupt(
        scene,
        () => leader.kill(),
        () => leader.restart({ keepData: true }),
      );
    },
  },
  {
    id: "leader-paused",
    about: "the leader is paused with SIGSTOP, sometimes until another is elected",
    async inflict(scene) {
      const leader = await scene.deployment.leader();
      await disrupt(
        scene,
        () => leader.pause(),
        () => leader.resume(),
      );
    },
  },
  {
    id: "member-isolated",
    about: "one member, often the leader, is partitioned from its peers but not from clients",
    async inflict(scene) {
      const { deployment, random } = scene;
      const links = deployment.linksOf(
        random.pick([await deployment.leader(), ...deployment.servers]),
      );
      await disrupt(
        scene,
        () => {
          for (const link of links) link.blackHole();
        },
        () => Promise.all(links.map((link) => link.heal())),
      );
    },
  },
];

/** Disrupts the ensemble, often for longer than a session timeout, and resolves when it has recovered. */
async function disrupt(
  scene: Scene<ZookeeperDeployment>,
  begin: () => unknown,
  end: () => unknown,
): Promise<void> {
  await breakFor(scene, { lastMs: scene.random.between(0.5, 3) * scene.ttlMsMax, begin, end });
  await scene.deployment.ready();
}
