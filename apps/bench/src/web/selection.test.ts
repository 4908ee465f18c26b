import { expect, test } from "vitest";
import { backendChoices, type GivenBackends } from "./backend-choices.ts";
import { flagsOf, jobOf, orderOf } from "./selection.ts";

test("the workload's values become flags with their units", () => {
  const workload = {
    rate: "100",
    hold: "0",
    names: "1",
    hot: "3",
    p99: " 2.5 ",
    rounds: "",
    peers: true,
  };
  expect(flagsOf({ workload }).join(" ")).toBe(
    "--workload --rate=100 --hold=0ms --names=1 --p99=2.5ms --peers",
  );
});

test("a page cannot name a server or a file", () => {
  const named = { url: "memory:", config: "holdfast.config.mjs", backend: "a", json: "a.json" };
  expect(flagsOf({ ...named, workload: named })).toEqual(["--workload"]);
  expect(flagsOf(named)).toEqual([]);
  expect(() => flagsOf({ workload: { rate: "redis://a:b@c" } })).toThrow(/^--rate takes a number$/);
  expect(() => jobOf(flagsOf({ workload: { rate: "1 --url memory:" } }))).toThrow(
    "--rate takes a number",
  );
});

const NONE: GivenBackends = { backends: [], flags: [] };
const GIVEN: GivenBackends = {
  backends: [
    { id: "file #1", about: "", source: { cwd: "/", url: "file:a" } },
    { id: "file #2", about: "", source: { cwd: "/", url: "file:b" } },
    { id: "staging", about: "", source: { cwd: "/", configFile: "/c.mjs", backend: "staging" } },
  ],
  flags: ["--url", "file:a", "--url", "file:b", "--config", "c.mjs", "--backend", "staging"],
};

test.each([NONE, GIVEN])(
  "no selection of backends and the default selection add no flag (%#)",
  (given) => {
    const backends = backendChoices(given.backends).flatMap(({ id, isDefault }) =>
      isDefault ? id : [],
    );
    for (const workload of [{}, { backends }]) {
      expect(orderOf({ workload }, given).flags).toEqual(["--workload", ...given.flags]);
    }
  },
);

test("every offered backend is a strategy of the workload, and has a name for people", () => {
  const choices = backendChoices([]);
  const { flags } = orderOf({ workload: { backends: choices.map(({ id }) => id) } }, NONE);
  expect(jobOf(flags).request.strategies).toHaveLength(choices.length);
  expect(choices.filter(({ id, title }) => id === title).map(({ id }) => id)).toEqual(["etcd"]);
});

test.each([
  ["file #2", ["--url", "file:b"]],
  ["staging", ["--config", "c.mjs", "--backend", "staging"]],
])("selecting %s omits the user's other backends", (id, flags) => {
  expect(orderOf({ workload: { backends: [id] } }, GIVEN)).toMatchObject({
    flags: ["--workload", ...flags],
    sourceIds: [id],
  });
});

test.each([[["production"]], [["redis"]], [["staging", "file:c"]], ["staging"], [null]])(
  "the selection %j is rejected with the valid names",
  (backends) => {
    expect(() => orderOf({ workload: { backends } }, GIVEN)).toThrow(
      /^unknown selection of backends; choose from file #1, file #2, staging$/,
    );
  },
);

test.each(["1.2.3", ".", "1,5"])(
  "the error for %j in a field of milliseconds quotes that text",
  (hold) => {
    expect(() => jobOf(flagsOf({ workload: { hold } }))).toThrow(
      `60s, such as 20ms, not "${hold}"`,
    );
  },
);
