import { expect, test } from "vitest";
import { measured, medianIn, RUN_MS_MAX } from "./measured.ts";

/** Without a notification, the holder would notice the loss only when this TTL expires. */
const TTL_MS = 10_000;

test(
  "a holder whose session is terminated is notified long before its TTL expires",
  async () => {
    const results = await measured(
      "--scenarios",
      "loss",
      "--strategies",
      "postgres,redis-ioredis,raw-pg",
      "--rounds",
      "1",
    );
    // The other strategies have no loss signal or no session.
    expect(results.map(({ strategy }) => strategy)).toEqual(["postgres"]);
    const [notified = Number.NaN] = results.map((result) => medianIn(result, "toldMs"));
    expect(notified).toBeGreaterThan(0);
    expect(notified).toBeLessThan(TTL_MS / 2);
  },
  RUN_MS_MAX,
);
