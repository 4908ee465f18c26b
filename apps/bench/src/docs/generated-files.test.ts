import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { withBlocks } from "./generated-blocks.ts";
import { generatedFiles } from "./generated-files.ts";

function committed(path: string): string {
  return readFileSync(new URL(`../../../../${path}`, import.meta.url), "utf8");
}

test.each(generatedFiles())(
  "$path is what `npm run bench:readme` makes of the committed result",
  ({ path, text }) => {
    expect(committed(path)).toBe(text);
  },
);

test("the committed result is not a rehearsal", () => {
  expect(JSON.parse(committed("docs/benchmarks/published.json")).notForGating).toBe(false);
});

test("every figure on the benchmarks page is generated", () => {
  const page = committed("docs/internals/benchmarks.md");
  const prose = page.replaceAll(/<!-- bench:.*?<!-- \/bench -->|```.*?```/gs, "");
  expect(prose).toContain("## Contention");
  expect(prose.match(/\d[\d.,]*\s?(?:[µnm]?s\b|KiB|%|×|\/s)/g)).toBeNull();
});

test("a block is written anew and the page around it stays", () => {
  const page = "a\n<!-- bench:one -->\n\nold\n\n<!-- /bench -->\nb\n";
  const written = withBlocks(page, { one: "new" });
  expect(written).toBe("a\n<!-- bench:one -->\n\nnew\n\n<!-- /bench -->\nb\n");
  expect(withBlocks(written, { one: "new" })).toBe(written);
  expect(() => withBlocks(page, {})).toThrow("there is no block one");
});
