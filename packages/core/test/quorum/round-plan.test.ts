import { describe, expect, test } from "vitest";
import { ASK_ALL } from "../../src/built-in/quorum/contention/round-plan.ts";
import { acquireScene, FREE, HELD } from "./acquire-scene.ts";

describe("the plan ASK_ALL", () => {
  test.each([1, 2, 3])("wins at once although member %i missed a release", async (number) => {
    const { clock, server, run, asked } = await acquireScene();
    server(number).acquire = async () => HELD;
    const answer = run({ plan: ASK_ALL });
    expect(asked()).toEqual([1, 1, 1]);
    await clock.advance(0);
    expect(await answer).toMatchObject({ granted: true });
  });

  // One of the members is the arbiter, whose vote a tie breaker would keep.
  test.each([1, 2, 3])("releases the only vote, of member %i, without a retry", async (number) => {
    const { clock, server, servers, run, asked } = await acquireScene();
    for (const each of servers) each.acquire = async () => (each === server(number) ? FREE : HELD);
    const answer = run({ plan: ASK_ALL });
    await clock.advance(0);
    expect(server(number).releases).toHaveLength(1);
    expect(await answer).toMatchObject({ granted: false, why: "held" });
    expect(asked()).toEqual([1, 1, 1]);
  });

  test("waits for a silent member that can complete the majority", async () => {
    const { clock, server, run, asked, join } = await acquireScene(3, {}, [3]);
    server(1).acquire = async () => HELD;
    const answer = run({ plan: ASK_ALL });
    await clock.advance(200);
    await join(3);
    expect(await answer).toMatchObject({ granted: true });
    expect(asked()).toEqual([1, 1, 1]);
  });
});
