import { describe, expect, test } from "vitest";
import { createLocks, memory } from "../../src/index.ts";

const everyMs = 20_000;

describe.each([{ atMost: 3 }, { shared: true }])("with the default %j", (defaults) => {
  test("once runs the job only once", async () => {
    await using locks = createLocks({ provider: memory(), ...defaults });
    const run = () => locks.once("a", () => undefined, { everyMs });
    expect([(await run()).ran, (await run()).ran]).toEqual([true, false]);
  });

  test("lead admits no second leader", async () => {
    await using locks = createLocks({ provider: memory(), ...defaults });
    const second = locks.lead("a", () => locks.lead("a", () => "second leader", { waitMs: 0 }));
    await expect(second).rejects.toMatchObject({ code: "WAIT_TIMEOUT" });
  });
});

test.each([{ atMost: 2 }, { units: 2 }])(
  "once and lead use a semaphore if the call sets %j",
  async (options) => {
    await using locks = createLocks({ provider: memory(), atMost: 4 });
    const run = async () => (await locks.once("a", () => undefined, { everyMs, ...options })).ran;
    expect([await run(), await run(), await run()]).toEqual([true, true, false]);
    const lead = (work: () => unknown) => locks.lead("b", work, { waitMs: 0, ...options });
    expect(await lead(() => lead(() => "second leader"))).toBe("second leader");
  },
);
