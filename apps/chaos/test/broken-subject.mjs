import { Redis } from "ioredis";

/** Shorter than the reported validity, so that holders overlap. */
const TRUE_TTL_MS = 60;
const REJECT_EVERY = 60;

/** A lock library with three bugs: it overstates its TTL, leaks keys and causes unhandled rejections. */
export const subject = {
  id: "broken",
  about: "deliberately faulty",
  backends: ["redis"],
  isFenced: true,
  isRenewed: true,
  open: async ({ url }) => new BrokenClient(new Redis(url)),
};

class BrokenClient {
  #redis;
  #acquireCount = 0;

  constructor(redis) {
    this.#redis = redis;
    redis.on("error", () => {});
  }

  async acquire({ name, ttlMs }) {
    this.#acquireCount += 1;
    if (this.#acquireCount % REJECT_EVERY === 0)
      void Promise.reject(new Error("deliberately unhandled"));
    await this.#redis.set(`left:${name}`, "1");
    const reply = await this.#redis.set(name, "locked", "PX", TRUE_TTL_MS, "NX");
    if (reply === null) return { refused: "fail", detail: "held" };
    const token = BigInt(await this.#redis.incr("left:fence"));
    const validUntilMs = performance.now() + ttlMs;
    return {
      name,
      token,
      validForMs: () => validUntilMs - performance.now(),
      isValid: () => performance.now() < validUntilMs,
      release: async () => ((await this.#redis.del(name)) === 1 ? "ok" : "fail"),
    };
  }

  async close() {
    this.#redis.disconnect();
  }
}
