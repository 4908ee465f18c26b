import { fileURLToPath } from "node:url";
import { stripVTControlCharacters } from "node:util";
import { parseHTML } from "linkedom";
import { expect, test } from "vitest";
import { sampleRow, sampleWorkload } from "../../../test/workload-sample.ts";
import type { WorkloadResult } from "../../workload/workload-result.ts";
import { workloadPage } from "../html/workload-page.ts";
import { parseResult, readResult } from "../json/read-result.ts";
import { workloadText } from "../terminal/workload-text.ts";
import { workloadSection } from "./workload-section.ts";

const BUSY = "The machine was busy during the run";

function resultWith(lagsMs: readonly number[]): WorkloadResult {
  return sampleWorkload(
    lagsMs.map((lagP99Ms, index) => sampleRow(`backend-${index}`, 1_860, { lagP99Ms })),
  );
}

function isCalledBusy(result: WorkloadResult): boolean {
  return workloadSection(result).caveats.some(({ text }) => text.startsWith(BUSY));
}

test("a busy run has its caveat beside the conclusion, in the terminal and on the page", () => {
  const result = resultWith([30, 40, 86]);
  const caveat =
    `${BUSY}: the clients sent requests 40.0 ms late (p99), so the waits and the differences between backends are overstated. ` +
    "Stop other work, use a machine with dedicated cores, or lower --rate.";
  const text = stripVTControlCharacters(workloadText(result)).replaceAll(/\s+/g, " ");
  expect(text).toContain(`A conclusion. ${caveat}`);
  const { document } = parseHTML(workloadPage(result));
  expect(document.querySelector(".conclusion")?.textContent).toContain(caveat);
});

test("on Windows, the caveat attributes a short lag to the timers, and a long lag to a busy machine", () => {
  const caveatsOn = (os: string, lagMs: number) => {
    const result = resultWith([lagMs]);
    const { caveats } = workloadSection({ ...result, machine: { ...result.machine, os } });
    return caveats.map(({ text }) => text).join(" ");
  };
  const windows = "win32 (win32 10.0.26100)";
  expect(caveatsOn(windows, 15)).toContain(
    "15.0 ms late (p99), so the waits are overstated. Timers on Windows",
  );
  expect(caveatsOn(windows, 15)).not.toContain(BUSY);
  expect(caveatsOn(windows, 10)).not.toContain("Timers on Windows");
  expect(caveatsOn(windows, 200)).toContain(BUSY);
  expect(caveatsOn("darwin (darwin 25.0.0)", 15)).toContain(BUSY);
});

test.each([
  { lagsMs: [11], isBusy: true },
  { lagsMs: [1, 11, 12], isBusy: true },
  { lagsMs: [10], isBusy: false },
  { lagsMs: [1, 2, 500], isBusy: false },
  { lagsMs: [], isBusy: false },
])("the median of the lags $lagsMs decides that busy is $isBusy", ({ lagsMs, isBusy }) => {
  expect(isCalledBusy(resultWith(lagsMs))).toBe(isBusy);
});

test("a saved result without lags opens, and is not called busy", () => {
  const saved = JSON.stringify(resultWith([40, 50]), (key, value) =>
    key === "lagP99Ms" ? undefined : value,
  );
  const result = parseResult(Buffer.from(saved), "old.json") as WorkloadResult;
  expect(workloadText(result) + workloadPage(result)).not.toContain(BUSY);
});

test("the published run is not called busy", () => {
  const file = new URL("../../../../../docs/benchmarks/workload.json", import.meta.url);
  expect(isCalledBusy(readResult(fileURLToPath(file)) as WorkloadResult)).toBe(false);
});

test("a backend without requests has no waits, rather than failed ones", () => {
  const row = sampleRow("redis", null, { requests: 0, p50Ms: null, maxMs: null });
  const cells = workloadSection(sampleWorkload([row])).table?.rows[0];
  expect(cells?.slice(1, 4)).toEqual(["–", "–", "–"]);
});
