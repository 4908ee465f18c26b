import type { RedisServer } from "@holdfast/test-servers";
import { type Deployment, urlPerHost } from "../fixture.ts";
import type { OutageProfile, SharedClient } from "../outage-profile.ts";
import { redisOutages } from "../redis/outages.ts";

export const redlockOutages: OutageProfile<Deployment<RedisServer>> = {
  ...redisOutages,
  members: { follower: async ({ servers }) => servers[0] as RedisServer },
  shareClient,
};

async function shareClient(url: string): Promise<SharedClient> {
  const { redlock } = await import("@holdfast/redlock");
  const { Redis } = await import("ioredis");
  const clients = urlPerHost(url, "redis").map((one) => new Redis(one).on("error", () => {}));
  return {
    provider: redlock({ clients, restartGuardMs: 0 }),
    async [Symbol.asyncDispose]() {
      for (const client of clients) client.disconnect();
    },
  };
}
