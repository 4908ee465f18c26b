import type { Fault, Scene } from "@holdfast/backends/chaos/fault";
import {
  type Breakage,
  breakFor,
  outage,
  severalTimes,
} from "@holdfast/backends/chaos/fault-steps";
import type { FaultProxy } from "@holdfast/test-servers";

const RESETS = { countMax: 5, pauseMs: [5, 250] } as const;
const RESET_CHANCE = 0.3;

/** Faults of the proxies between workers and servers. */
export const networkFaults: readonly Fault[] = [
  {
    id: "replies-lost",
    about: "requests arrive, but responses are dropped",
    inflict: (scene) => breakLinks(scene, outage(scene), (link) => link.drop("to-client")),
  },
  {
    id: "requests-held",
    about: "requests are held back and then delivered, even if their sender has given up",
    async inflict(scene) {
      const lastMs = scene.random.between(0.1, 1.5) * scene.ttlMsMax;
      await breakLinks(scene, { lastMs }, (link) => link.hold("to-server"));
    },
  },
  {
    id: "replies-held",
    about: "responses are held back and then delivered",
    async inflict(scene) {
      const lastMs = scene.random.between(0.1, 1.5) * scene.ttlMsMax;
      await breakLinks(scene, { lastMs }, (link) => link.hold("to-client"));
    },
  },
  {
    id: "black-holed",
    about: "all traffic is dropped while connections stay open",
    inflict: (scene) => breakLinks(scene, outage(scene), (link) => link.blackHole()),
  },
  {
    id: "connections-refused",
    about: "connections are reset, and new ones are refused for a while",
    inflict: (scene) =>
      breakLinks(scene, outage(scene), (link) => {
        link.refuse();
        link.reset();
      }),
  },
  // Commands are interrupted, and drivers may resend them.
  {
    id: "connections-reset",
    about: "all connections are reset, up to five times in a row",
    async inflict(scene) {
      const links = someLinks(scene);
      await severalTimes(scene, RESETS, () => {
        for (const link of links) link.reset();
      });
    },
  },
  {
    id: "latency-jittered",
    about: "latency changes every 50 ms, up to 200 ms in each direction",
    inflict: (scene) => jitterLinks(scene, 0),
  },
  {
    id: "network-lossy",
    about: "latency of up to 200 ms, and a 30% chance of a reset every 50 ms",
    inflict: (scene) => jitterLinks(scene, RESET_CHANCE),
  },
  {
    id: "link-slow",
    about: "a round trip takes 2% to 120% of the longest TTL",
    async inflict(scene) {
      const { random, ttlMsMax, note } = scene;
      // Log-uniform, so that delays near a quorum's member timeout are common.
      const delayMs = ttlMsMax * 0.01 * 60 ** random.fraction();
      note(`${Math.round(delayMs)} ms each way`);
      await breakLinks(scene, { lastMs: random.between(0.5, 1.5) * ttlMsMax }, (link) => {
        link.delay("to-server", delayMs);
        link.delay("to-client", delayMs);
      });
    },
  },
];

/** Applies `breakOne` to randomly chosen proxies, and heals them afterwards. */
async function breakLinks(
  scene: Scene,
  lasting: Pick<Breakage, "lastMs" | "isWhole">,
  breakOne: (link: FaultProxy) => void,
): Promise<void> {
  const links = someLinks(scene);
  await breakFor(scene, {
    ...lasting,
    begin() {
      for (const link of links) breakOne(link);
    },
    async end() {
      await Promise.all(links.map((link) => link.heal()));
    },
  });
}

const DELAY_MS_MAX = 200;
const CHANGE_INTERVAL_MS = 50;

/** Changes the delays of randomly chosen proxies periodically, and resets their connections at random. */
async function jitterLinks(scene: Scene, resetChance: number): Promise<void> {
  const { random } = scene;
  const links = someLinks(scene);
  const change = (): void => {
    for (const link of links) jitterOne(link, scene, resetChance);
  };
  const changing = setInterval(change, CHANGE_INTERVAL_MS);
  await breakFor(scene, {
    lastMs: random.between(0.3, 1.5) * scene.ttlMsMax,
    begin: change,
    async end() {
      clearInterval(changing);
      await Promise.all(links.map((link) => link.heal()));
    },
  });
}

function jitterOne(link: FaultProxy, { random }: Scene, resetChance: number): void {
  link.delay("to-server", random.between(0, DELAY_MS_MAX));
  link.delay("to-client", random.between(0, DELAY_MS_MAX));
  if (random.chance(resetChance)) link.reset();
}

/** Picks the proxies that a fault affects. */
function someLinks({
  deployment: { members, profile },
  random,
  note,
}: Scene): readonly FaultProxy[] {
  const count = random.integer(1, profile.brokenLinkCountMax ?? members.length);
  const picked = random.shuffled(members).slice(0, count);
  if (members.length > 1)
    for (const member of picked) note(`member ${members.indexOf(member) + 1}`);
  return picked.map(({ proxy }) => proxy);
}
