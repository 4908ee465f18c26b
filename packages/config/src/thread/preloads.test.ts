import { expect, test } from "vitest";
import { withoutPreloads } from "./preloads.ts";

test.each([
  ["--require ./a.cjs --no-warnings", "--no-warnings"],
  ["-r a  --import=b --conditions prod --import c", "--conditions prod"],
  ['--require "/my files/a \\" b.cjs" --title="my app"', '--title="my app"'],
  ['"--require=/my files/a.cjs"', ""],
  ["--report-on-signal --require-module", "--report-on-signal --require-module"],
  [
    '--require "/my app/.pnp.cjs" -r a --experimental-loader file:///app/.pnp.loader.mjs',
    '--require "/my app/.pnp.cjs" --experimental-loader file:///app/.pnp.loader.mjs',
  ],
])("NODE_OPTIONS=%s becomes %j in the worker", (given, expected) => {
  expect(withoutPreloads(given)).toBe(expected);
});
