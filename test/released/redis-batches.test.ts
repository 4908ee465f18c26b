import { expect, onTestFinished, test } from "vitest";
import { startRedis } from "../../tools/test-servers/src/index.ts";
import { Installations, VERSIONS } from "./installations.ts";
import { Participant } from "./participant.ts";

const NAME_COUNT = 40;
const ROUND_COUNT = 10;

test("G-04 on Redis, the batches of both versions issue distinct tokens that rise for each name", async () => {
  const server = await startRedis();
  const installations = new Installations();
  const participants = VERSIONS.map((version) => new Participant(installations.folderOf(version)));
  onTestFinished(async () => {
    await Promise.all(participants.map((each) => each.close()));
    await server.stop();
    installations.remove();
  });
  const tokensByName = Array.from({ length: NAME_COUNT }, (): bigint[] => []);
  for (let round = 0; round < ROUND_COUNT; round += 1) {
    const taking = tokensByName.map(async (tokens, at) => {
      const who = participants[(round + at) % participants.length] as Participant;
      const lock = { url: server.url, name: `n-${at}` };
      tokens.push((await who.ask("acquire", { ...lock, shared: round % 3 === 2 })) as bigint);
      expect(await who.ask("release", lock)).toBe("released");
    });
    await Promise.all(taking);
  }
  for (const tokens of tokensByName)
    expect(tokens).toEqual(tokens.toSorted((a, b) => Number(a - b)));
  expect(new Set(tokensByName.flat()).size).toBe(NAME_COUNT * ROUND_COUNT);
});
