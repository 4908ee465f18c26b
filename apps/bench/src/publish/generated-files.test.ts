import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { published } from "../../test/published.ts";
import { WORKLOAD_DEFAULTS } from "../workload/workload-settings.ts";
import { withBlocks } from "./generated-blocks.ts";
import { generatedFiles } from "./generated-files.ts";
import { flawsOf } from "./refusal.ts";

function committed(path: string): string {
  return readFileSync(new URL(`../../../../${path}`, import.meta.url), "utf8");
}

test.each(generatedFiles())(
  "$path matches the output of `npm run bench:readme`",
  ({ path, text }) => {
    expect(committed(path)).toBe(text);
  },
);

test("the committed result is not from a quick run", () => {
  expect(JSON.parse(committed("docs/benchmarks/published.json")).notForGating).toBe(false);
});

test("the README and the benchmarks page show the default workload", () => {
  for (const file of ["workload.json", "hosted.json"]) {
    expect(JSON.parse(committed(`docs/benchmarks/${file}`)).settings).toEqual(WORKLOAD_DEFAULTS);
  }
  expect(committed("README.md")).toContain("<!-- bench:comparison -->");
  expect(committed("README.md")).toContain("](docs/workload.svg)");
  expect(committed("docs/internals/benchmarks.md")).toContain("<!-- bench:workloadBackends -->");
  expect(committed("docs/internals/benchmarks.md")).toContain("<!-- bench:workloadHosted -->");
});

test("the published scenarios have no flaw other than noise, because the README shows no warning", () => {
  const flaws = flawsOf(published).map(({ summary }) => summary);
  expect(flaws.filter((summary) => summary !== "failed its noise check")).toEqual([]);
});

test("every figure on the benchmarks page is generated", () => {
  const page = committed("docs/internals/benchmarks.md");
  const prose = page.replaceAll(/<!-- bench:.*?<!-- \/bench -->|```.*?```/gs, "");
  expect(prose).toContain("## Contention");
  expect(prose.match(/\d[\d.,]*\s?(?:[µnm]?s\b|KiB|%|×|\/s)/g)).toBeNull();
});

test("replacing a block leaves the rest of the page unchanged", () => {
  const page = "a\n<!-- bench:one -->\n\nold\n\n<!-- /bench -->\nb\n";
  const written = withBlocks(page, { one: "new" });
  expect(written).toBe("a\n<!-- bench:one -->\n\nnew\n\n<!-- /bench -->\nb\n");
  expect(withBlocks(written, { one: "new" })).toBe(written);
  expect(() => withBlocks(page, {})).toThrow("there is no block one");
});
