import { once } from "node:events";
import type { Redis } from "ioredis";
import type { Abilities, LockClient, Strategy, Target } from "../../bench/strategy.ts";

/** A lock library built on ioredis, with its default settings and with tuned settings. */
export interface IoredisPeer<Settings> {
  readonly id: string;
  /** The package and its version, for `--list`. */
  readonly about: string;
  readonly packageName?: string;
  readonly servers: 1 | 3 | 5;
  readonly abilities: Omit<Abilities, "quorum">;
  readonly shares?: boolean;
  readonly acquiresSets?: boolean;
  readonly defaults: Settings;
  /** The tuned delay between attempts. */
  readonly pauseMs?: number;
  readonly tuned: (pauseMs: number, servers: number) => Settings;
  open(clients: readonly Redis[], settings: Settings, target: Target): Promise<LockClient>;
}

/** A quorum that waits for all members needs each request to complete or fail in bounded time. */
const TUNED_MEMBER = {
  enableOfflineQueue: false,
  maxRetriesPerRequest: 0,
  commandTimeout: 1_000,
} as const;

type MemberOptions = typeof TUNED_MEMBER | Record<string, never>;

/**
 * On one server, 64 contenders had more hand-offs with a 2 ms delay than with 6 ms. On five servers a failed attempt
 * costs ten commands, so each library sets its own delay: the best of those tried between 5 and 160 ms, in three rounds
 * of `contended` on a busy machine.
 */
const PAUSE_MS = 2;

/** The two strategies of a peer: `id` and `id-tuned`. */
export function ioredisPeer<Settings>(peer: IoredisPeer<Settings>): readonly Strategy[] {
  const { id, servers, defaults } = peer;
  const about = servers > 1 ? `${peer.about} over ${servers} servers` : peer.about;
  const tuned = peer.tuned(peer.pauseMs ?? PAUSE_MS, servers);
  const tunedMember = servers > 1 ? TUNED_MEMBER : {};
  return [
    {
      ...common(peer),
      id,
      about: `${about}, default settings`,
      open: (target) => open(target, {}, (clients) => peer.open(clients, defaults, target)),
    },
    {
      ...common(peer),
      id: `${id}-tuned`,
      about: `${about}, tuned`,
      open: (target) => open(target, tunedMember, (clients) => peer.open(clients, tuned, target)),
    },
  ];
}

type Common = Omit<Strategy, "id" | "about" | "open">;

function common<Settings>(peer: IoredisPeer<Settings>): Common {
  const { servers, abilities, shares = false, acquiresSets = false, packageName } = peer;
  return {
    isPeer: true,
    backend: "redis",
    servers,
    abilities: { ...abilities, quorum: servers > 1 },
    comparedWith: [servers > 1 ? `raw-quorum-${servers}` : "raw-ioredis"],
    waits: true,
    shares,
    acquiresSets,
    ...(packageName === undefined ? {} : { packageName }),
  };
}

async function open(
  { urls, autoPipelining = false }: Target,
  options: MemberOptions,
  openPeer: (clients: readonly Redis[]) => Promise<LockClient>,
): Promise<LockClient> {
  const { Redis } = await import("ioredis");
  const members = urls.map(
    (url) => new Redis(url, { ...options, enableAutoPipelining: autoPipelining }),
  );
  // Two scenarios stop members on purpose, and ioredis reconnects automatically.
  for (const member of members) member.on("error", () => {});
  await Promise.all(members.map((member) => once(member, "ready")));
  const client = await openPeer(members);
  return {
    ...client,
    close: async () => {
      await client.close();
      for (const member of members) member.disconnect();
    },
  };
}
