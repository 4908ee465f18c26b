import type { RedisServer } from "@holdfast/test-servers";
import type { Fault, Scene } from "../chaos/fault.ts";
import { anyMember, breakFor, hasClocks, pastDeadlines } from "../chaos/fault-steps.ts";
import type { Deployment } from "../fixture.ts";

/** Delays around the member timeout, which is 5% of the TTL and at least 50 ms. */
const DELAY_MS_MIN = 20;
const DELAY_MS_MAX = 200;
const HOUR_MS = 3_600_000;
/** A multiple of the longest TTL that exceeds the clock skew allowed between voting members. */
const SKEW_TTLS_MIN = 5;

/** Faults of the members of a quorum. */
export const quorumFaults: readonly Fault<Deployment<RedisServer>>[] = [
  // The member's grant arrives after the round is decided, and must be joined or released.
  {
    id: "member-slow",
    about: "one member's responses take about as long as the member timeout",
    async inflict(scene) {
      const { random, note, ttlMsMax } = scene;
      const { proxy } = anyMember(scene);
      const delayMs = Math.round(random.between(DELAY_MS_MIN, DELAY_MS_MAX));
      note(`${delayMs} ms later`);
      await breakFor(scene, {
        lastMs: random.between(0.5, 2) * ttlMsMax,
        begin: () => proxy.delay("to-client", delayMs),
        end: () => proxy.heal(),
      });
    },
  },
  // The member must not vote until every lease that it may have lost has expired.
  {
    id: "member-restarted-empty",
    about: "one member is killed and immediately restarted without data",
    async inflict(scene) {
      const { server } = anyMember(scene);
      await server.restart({ keepData: false });
      await scene.sleep(abstention(scene));
    },
  },
  {
    id: "members-restarted-empty",
    about: "all members are killed and immediately restarted without data",
    async inflict(scene) {
      const restarts = scene.deployment.members.map(({ server }) =>
        server.restart({ keepData: false }),
      );
      await Promise.all(restarts);
      await scene.sleep(abstention(scene));
    },
  },
  {
    id: "majority-cut-off",
    about: "all traffic to and from a majority of the members is dropped",
    async inflict(scene) {
      const members = scene.deployment.members;
      const majority = Math.floor(members.length / 2) + 1;
      const links = scene.random
        .shuffled(members)
        .slice(0, majority)
        .map(({ proxy }) => proxy);
      await breakFor(scene, {
        lastMs: scene.random.between(0.1, 1.5) * scene.ttlMsMax,
        begin() {
          for (const link of links) link.blackHole();
        },
        async end() {
          await Promise.all(links.map((link) => link.heal()));
        },
      });
    },
  },
  // The member loses its vote. It is then restarted with the correct time and without data.
  {
    id: "member-clock-astray",
    about: "one member's clock jumps forward or back by up to an hour",
    appliesTo: hasClocks,
    async inflict(scene) {
      const { random, note, ttlMsMax } = scene;
      const { server } = anyMember(scene);
      const byMs =
        random.between(SKEW_TTLS_MIN * ttlMsMax, HOUR_MS) * (random.chance(0.5) ? 1 : -1);
      note(`${Math.round(byMs / 1_000)} s`);
      await breakFor(scene, {
        ...pastDeadlines(scene),
        begin: () => server.clock?.jump(byMs),
        async end() {
          server.clock?.reset();
          await server.restart({ keepData: false });
        },
      });
      await scene.sleep(abstention(scene));
    },
  },
];

/** How long a member that lost its data cannot vote, including the time to detect the loss. */
function abstention({ ttlMsMax }: Scene<Deployment<RedisServer>>): number {
  return 1.3 * ttlMsMax;
}
