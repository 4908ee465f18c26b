import type { RedisServer, RespClient } from "@holdfast/test-servers";

const RECORD = "holdfast:fence:held";
/** The only keys that may remain without a TTL. */
const PERMANENT = ["holdfast:fence", RECORD, "holdfast:run"];
/** Fencing counters, quorum member markers and tombstones, which may remain until they expire. */
const EXPIRING = /^holdfast:(?:turn:)?(?:fence|member|\{[^}]*\}:(?:f|t:.*))$/;
const SCAN_COUNT = 2_000;
const PTTL_MISSING_KEY = -2;

/** Lists unexpected keys and connected clients. Expiring keys may have a TTL of up to `ttlMsMax`. */
export async function redisLeftovers(
  servers: readonly RedisServer[],
  ttlMsMax: number,
): Promise<readonly string[]> {
  const lists = servers.map(async (server) => {
    await using client = await server.connect();
    return [...(await unexpectedKeys(client, ttlMsMax)), ...(await otherClients(client))];
  });
  return [...new Set((await Promise.all(lists)).flat())];
}

async function unexpectedKeys(client: RespClient, ttlMsMax: number): Promise<readonly string[]> {
  const check = async (key: string): Promise<readonly string[]> => {
    if (PERMANENT.includes(key)) return [];
    if (await isAwaitingSweep(client, key)) return [];
    if (!EXPIRING.test(key)) return [`key ${key}`];
    // A cluster replica rejects PTTL; the key is checked on its master.
    const ttlMs = Number(await client.command("PTTL", key).catch(() => 0));
    if (ttlMs === PTTL_MISSING_KEY || (ttlMs >= 0 && ttlMs <= ttlMsMax)) return [];
    return [`key ${key} ${ttlMs < 0 ? "without a TTL" : "with too long a TTL"}`];
  };
  const found: string[] = [];
  let cursor = "0";
  do {
    const [next, keys] = (await client.command("SCAN", cursor, "COUNT", SCAN_COUNT)) as [
      string,
      string[],
    ];
    found.push(...(await Promise.all(keys.map(check))).flat());
    cursor = next;
  } while (cursor !== "0");
  return found;
}

/** The permits of a recorded lock that has expired stay with its entry, until the next script sweeps both. */
async function isAwaitingSweep(client: RespClient, key: string): Promise<boolean> {
  if (!key.endsWith("}:s")) return false;
  const lock = key.slice(0, -":s".length);
  // The command fails on a cluster, and while the record is off.
  const endsAtUs = await client.command("ZSCORE", RECORD, lock).catch(() => null);
  return endsAtUs !== null && (await client.command("EXISTS", lock)) === 0;
}

/** Lists connections other than this one, replication links and sentinels. */
async function otherClients(client: RespClient): Promise<readonly string[]> {
  const ownId = `id=${await client.command("CLIENT", "ID")} `;
  const lists = ["normal", "pubsub"].map((type) => client.command("CLIENT", "LIST", "TYPE", type));
  return (await Promise.all(lists))
    .flatMap((list) => String(list).split("\n"))
    .filter((line) => line !== "" && !line.startsWith(ownId) && !/ name=sentinel-/.test(line))
    .map((line) => `client ${line.slice(0, 80)}`);
}
