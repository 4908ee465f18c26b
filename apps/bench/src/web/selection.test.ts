import { expect, test } from "vitest";
import { flagsOf } from "./selection.ts";

test("the workload's numbers become flags with their units", () => {
  const workload = { rate: 100, hold: 0, names: 1, hot: 3, p99: 2.5, peers: true };
  expect(flagsOf({ workload }).join(" ")).toBe(
    "--workload --rate=100 --hold=0ms --names=1 --p99=2.5ms --peers",
  );
});

test("a page cannot name a server or a file", () => {
  const named = { url: "memory:", config: "holdfast.config.mjs", backend: "a", json: "a.json" };
  expect(flagsOf({ ...named, workload: named })).toEqual(["--workload"]);
  expect(flagsOf(named)).toEqual([]);
  expect(() => flagsOf({ workload: { rate: "1 --url memory:" } })).toThrow("--rate takes a number");
});
