import { expect, test } from "vitest";
import { FootprintWatch } from "./footprint-watch.ts";

test("G-14 reports more connections or requests than the providers' limits allow, and skips a server that is down", async () => {
  const samples = [
    { connections: 6, requests: 2 },
    new Error("connect ECONNREFUSED"),
    { connections: 7, requests: 1 },
  ];
  const problems: string[] = [];
  using watch = new FootprintWatch({
    limits: { connections: 3, requests: 1 },
    measure: async () => {
      const sample = samples.shift();
      if (sample === undefined || sample instanceof Error) throw sample;
      return sample;
    },
    providerCount: () => 2,
    reportProblem: (rule, message) => problems.push(`${rule}: ${message}`),
  });
  while (samples.length > 0) await watch.sample();
  expect(problems).toEqual([
    "footprint: a server has 7 connections, but 2 providers may have 3 each",
  ]);
  expect(watch.peak).toEqual({ connections: 7, requests: 2, sampleCount: 2 });
});
