import { setTimeout as sleep } from "node:timers/promises";
import { Redis } from "ioredis";

/**
 * Waiters for these locks miss the release and retry only after a delay, during which the lock is reserved for them.
 */
const DELAYED_NAMES = new Set(["mail", "reports", "billing/eu"]);
const DELAY_MS = 4_500;
const RESERVATION_MS = 6_500;
const POLL_EVERY_MS = 50;
/** A killed holder's lock stays held for this long. */
const TRUE_TTL_MS = 30_000;

/**
 * A lock library that is mutually exclusive but has three liveness bugs: waiters miss the releases of some locks, the
 * other locks report spurious losses, and all locks long outlive a killed holder.
 */
export const subject = {
  id: "lazy",
  about: "deliberately faulty",
  backends: ["redis"],
  isFenced: false,
  isRenewed: true,
  open: async ({ url }) => new LazyClient(new Redis(url)),
};

class LazyClient {
  #redis;
  #isClosed = false;
  #waiting = new Set();

  constructor(redis) {
    this.#redis = redis;
    redis.on("error", () => {});
  }

  async acquire(request) {
    const outcome = this.#acquire(request);
    this.#waiting.add(outcome.catch(() => {}));
    try {
      return await outcome;
    } catch (error) {
      // The connection failed or was closed.
      return { refused: "unknown", detail: String(error) };
    }
  }

  /** Lets pending acquires fail definitely, because the checkers ignore waits with an unknown outcome. */
  async close() {
    this.#isClosed = true;
    await Promise.all(this.#waiting);
    this.#redis.disconnect();
  }

  async #acquire(request) {
    const { name, ttlMs, method } = request;
    const holding = await this.#take(name, ttlMs, false);
    if (holding !== undefined) return holding;
    if (method === "try") return { refused: "fail", detail: "held" };
    const isDelayed = DELAYED_NAMES.has(name);
    if (isDelayed && !(await this.#delay(request))) return { refused: "fail", detail: "aborted" };
    return await this.#poll(request, isDelayed);
  }

  /** Returns false if another caller has reserved the lock, or if the wait was aborted. */
  async #delay({ name, signal }) {
    const key = `wait:${name}`;
    if ((await this.#redis.set(key, "1", "PX", RESERVATION_MS, "NX")) === null) return false;
    const untilMs = performance.now() + DELAY_MS;
    while (performance.now() < untilMs && !this.#hasEnded(signal)) await sleep(POLL_EVERY_MS);
    return !this.#hasEnded(signal);
  }

  async #poll({ name, ttlMs, waitMs = Number.POSITIVE_INFINITY, signal }, hasWaited) {
    const untilMs = performance.now() + waitMs;
    while (!this.#hasEnded(signal)) {
      const holding = await this.#take(name, ttlMs, hasWaited);
      if (holding !== undefined) return holding;
      if (performance.now() >= untilMs) return { refused: "fail", detail: "held" };
      await sleep(POLL_EVERY_MS);
    }
    return { refused: "fail", detail: "aborted" };
  }

  #hasEnded(signal) {
    return signal?.aborted || this.#isClosed;
  }

  async #take(name, ttlMs, hasWaited) {
    if (hasWaited) await this.#redis.del(`wait:${name}`);
    else if ((await this.#redis.exists(`wait:${name}`)) === 1) return undefined;
    const reply = await this.#redis.set(name, "locked", "PX", TRUE_TTL_MS, "NX");
    if (reply === null) return undefined;
    let timer;
    return {
      name,
      validForMs: () => ttlMs,
      isValid: () => true,
      onLost: (listener) => {
        if (!DELAYED_NAMES.has(name)) timer = setTimeout(listener, ttlMs / 3, "gone").unref();
      },
      release: () => {
        clearTimeout(timer);
        return this.#redis.del(name).then(
          () => "ok",
          () => "unknown",
        );
      },
    };
  }
}
