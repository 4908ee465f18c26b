import { expect, test } from "vitest";
import { sampleRow, sampleWorkload } from "../../test/workload-sample.ts";
import { workloadChart } from "./charts.ts";
import { checkPublishable, workloadBlocks } from "./workload-blocks.ts";

const rows = [
  sampleRow("redis", 60),
  sampleRow("node-redlock-5", null, { group: "redis", failures: 50 }),
  sampleRow("node-redlock-5-tuned", 80, { group: "redis", overlaps: 2 }),
  sampleRow("postgres", 75),
  sampleRow("pg-pool", 55, { group: "postgres" }),
];
const result = sampleWorkload(rows);

function linesOf(block: string): readonly string[] {
  return workloadBlocks(result, "w.json")[block]?.replaceAll(/ +/g, " ").split("\n") ?? [];
}

test("the README has the ideal lock, Holdfast, and both settings and the faults of each library on Redis", () => {
  expect(linesOf("workloadHeadline").slice(-3)).toEqual([
    "| An ideal lock | 0 ms | 50.0 ms | – | – |",
    "| Holdfast | 2.00 ms | 60.0 ms | – | – |",
    "| redlock 5 | 2.00 ms | 2.5% failed | 2.00 ms | 80.0 ms, 2 overlaps |",
  ]);
});

test("the benchmarks page has every row, the version, the hardware and the command", () => {
  const text = linesOf("workloadBackends").join("\n");
  expect(text).toContain(
    "| postgres | `pg_advisory_lock` on a pool | 2.00 ms | 55.0 ms | – | 40.0 ms to 55.0 ms | 1.10 | 0 | 0 |",
  );
  expect(text).toContain(
    "| redis | redlock 5 | 2.00 ms | failed | – | 40.0 ms to failed | – | 50 | 0 |",
  );
  expect(text).toMatch(/Holdfast 1\.2\.3.*a processor.*npm run bench -- --workload --peers/s);
});

test("the standalone chart defines each of its colours for both themes", () => {
  const svg = workloadChart(result);
  const names = new Set(svg.match(/(?<=var\()--[\w-]+/g));
  expect(names).toContain("--series-1");
  for (const name of names) expect(svg.match(new RegExp(`${name}:`, "g")), name).toHaveLength(2);
});

test("another library's faults do not prevent publishing", () => {
  expect(() => checkPublishable(result, "w.json")).not.toThrow();
});

test.each([
  ["was interrupted", { complete: false }],
  ["--latency", { latency: { requestedMs: 2, measuredMs: 2 } }],
  ["the other libraries", { rows: rows.slice(0, 1) }],
  ["etcd was not measured", { notMeasured: [{ id: "etcd", why: "no server" }] }],
  [
    "etcd is inconclusive",
    { rows: [...rows, sampleRow("etcd", 90, { inconclusive: "client-lag" })] },
  ],
  ["etcd has overlaps", { rows: [...rows, sampleRow("etcd", 90, { overlaps: 1 })] }],
])("a flawed result is refused: %s", (why, flaw) => {
  expect(() => checkPublishable({ ...result, ...flaw }, "w.json")).toThrow(why);
});
