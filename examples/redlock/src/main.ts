/**
 * Redlock on three servers (`REDIS_URLS`, comma-separated). Locking continues while one server is
 * unreachable. With two unreachable, it fails with an error that lists each server's vote.
 *
 * Prints:
 *   three servers: published
 *   two of three servers: published
 *   one of three servers: NO_QUORUM
 *   redis 2 did not vote
 *   redis 3 did not vote
 */
import { createLocks, LockError } from "@holdfast/core";
import { redlock } from "@holdfast/redlock";
import { Redis } from "ioredis";
import { publishOnce } from "./publish-once.ts";

const urls = process.env["REDIS_URLS"]?.split(",") ?? [];
if (urls.length !== 3) {
  console.error("Set REDIS_URLS, for example to redis://a:6379,redis://b:6379,redis://c:6379");
  process.exit(2);
}

const clients = urls.map((url) => new Redis(url).on("error", console.error));
const [, second, third] = clients;
// The restart guard is disabled only because these servers may have just started. For ten minutes,
// the servers then reject clients with a different guard, so the example uses its own prefix.
const provider = redlock({ clients, prefix: "example:", restartGuardMs: 0 });
const locks = createLocks({ provider, ttlMs: 60_000 });

console.log(`three servers: ${await publishOnce(locks, "front", async () => {})}`);

third?.disconnect();
console.log(`two of three servers: ${await publishOnce(locks, "news", async () => {})}`);

second?.disconnect();
try {
  await publishOnce(locks, "sport", async () => {});
} catch (error) {
  if (!LockError.is(error)) throw error;
  console.log(`one of three servers: ${error.code}`);
  // Two failures decide the attempt, so the first server may not have voted yet.
  const [, ...votes] = error.votes ?? [];
  for (const { member, why } of votes) {
    if (why !== undefined) console.log(`${member} did not vote`);
  }
}

await locks.close();
for (const client of clients) client.disconnect();
