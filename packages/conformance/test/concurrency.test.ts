import { memory } from "@holdfast/core";
import { expect, test } from "vitest";
import { type ConformanceOptions, type Runner, runConformance } from "../src/index.ts";
import { tableHarness } from "./table-harness.ts";

interface Registered {
  readonly title: string;
  readonly body: () => Promise<void>;
}

/** Registers the suite, and returns its tests instead of running them. */
async function register(options: Omit<ConformanceOptions, "runner">) {
  const [concurrent, serial]: [Registered[], Registered[]] = [[], []];
  const into = (list: Registered[]) => (title: string, body: Registered["body"]) =>
    list.push({ title, body });
  const runner: Runner = {
    describe: (_, body) => body(),
    test: Object.assign(into(serial), { skip: () => undefined, concurrent: into(concurrent) }),
    after: () => undefined,
  };
  await runConformance({ ...options, runner, print: () => undefined });
  return { concurrent, serial };
}

const only =
  (id: string): NonNullable<ConformanceOptions["choose"]> =>
  (each) =>
    each.id === id;

test("without the option, every case runs alone", async () => {
  expect((await register({ harness: tableHarness() })).concurrent).toEqual([]);
});

test.each(["loss-deleted-outside", "loss-after-stall"])(
  "%s runs alone, because it would disturb other cases",
  async (id) => {
    const harness = { ...tableHarness(), faults: { deleteOutside: async () => undefined } };
    const { concurrent, serial } = await register({ harness, concurrency: 5, choose: only(id) });
    expect([concurrent.length, serial.length]).toEqual([0, 1]);
  },
);

test("no more cases than `concurrency` run at the same time", async () => {
  const table = tableHarness();
  let [openCount, openCountMax] = [0, 0];
  const open = async () => {
    const provider = await table.open();
    const dispose = provider[Symbol.asyncDispose].bind(provider);
    openCount += 1;
    openCountMax = Math.max(openCountMax, openCount);
    return Object.assign(provider, {
      [Symbol.asyncDispose]: async () => {
        openCount -= 1;
        await dispose();
      },
    });
  };
  const { concurrent } = await register({
    harness: { ...table, open },
    concurrency: 2,
    choose: only("release-of-nothing"),
  });
  await Promise.all(Array.from({ length: 6 }, () => concurrent[0]?.body()));
  expect(openCountMax).toBe(2);
});

test.concurrent.for([
  { entry: "with the lock's name", failing: "its case", encode: (name: string) => name },
  { entry: "with a hash", failing: "the group", encode: (name: string) => `${name.length}` },
])("G-09 leftover data $entry fails $failing", async ({ failing, encode }, { expect }) => {
  const table = tableHarness();
  const leaked: string[] = [];
  const open = async () => {
    const provider = await table.open();
    const release = provider.release.bind(provider);
    provider.release = (request) => {
      leaked.push(encode(request.name));
      return release(request);
    };
    return provider;
  };
  const { concurrent, serial } = await register({
    harness: { ...table, open, leftovers: async () => [...leaked] },
    concurrency: 2,
    choose: only("release-frees"),
  });
  if (failing === "the group") await concurrent[0]?.body();
  const [expected] = failing === "the group" ? serial : concurrent;
  await expect(expected?.body()).rejects.toThrow("G-09: left on the backend");
});

test("G-09 the locks of a case that failed do not fail the group", async () => {
  const table = tableHarness();
  const leaked: string[] = [];
  const open = async () => {
    const provider = await table.open();
    provider.release = async ({ name }) => {
      leaked.push(name);
      throw new Error("timed out");
    };
    return provider;
  };
  const { concurrent, serial } = await register({
    harness: { ...table, open, leftovers: async () => [...leaked] },
    concurrency: 2,
    choose: only("release-frees"),
  });
  await expect(concurrent[0]?.body()).rejects.toThrow("timed out");
  expect(leaked).not.toEqual([]);
  await expect(serial[0]?.body()).resolves.toBeUndefined();
});

test("the option is rejected if it is invalid, or if the runner cannot provide it", async () => {
  const harness = { name: "memory", open: async () => memory() };
  await expect(register({ harness, concurrency: 0 })).rejects.toThrow(RangeError);
  const plain = Object.assign(() => undefined, { skip: () => undefined });
  const runner: Runner = { describe: () => undefined, test: plain, after: () => undefined };
  await expect(runConformance({ harness, runner, concurrency: 2 })).rejects.toThrow(
    "test.concurrent",
  );
});
