// Stands in for the work in the manual's service. It records overlaps and cron ticks in Redis.
import { setTimeout as sleep } from "node:timers/promises";
import { Redis } from "ioredis";

const redis = new Redis(process.env.REDIS_URL ?? "");

export async function work(...names: string[]) {
  const holders = await Promise.all(names.map((name) => redis.hincrby("inside", name, 1)));
  if (holders.some((count) => count > 1)) await redis.hincrby("counts", "overlaps", 1);
  await sleep(50);
  await Promise.all(names.map((name) => redis.hincrby("inside", name, -1)));
}

export async function tick() {
  await redis.hincrby("counts", "ticks", 1);
  await work("report");
}

/** Counts a request when the server has read it, before it waits for its lock. */
export function countRequest(_request: unknown, _response: unknown, next: () => void) {
  void redis.hincrby("counts", "accepted", 1).then(() => next());
}
