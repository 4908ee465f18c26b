import { expect, test } from "vitest";
import { readUserSources } from "../cli/backend-flags.ts";
import { workloadForm } from "./workload-form.ts";

const CONFIG = { config: "holdfast.config.json", backend: "cache" };
const URL_FLAG = { url: "redis://127.0.0.1:1" };

function formFor(flags: Parameters<typeof readUserSources>[0]): string {
  return `${workloadForm(readUserSources(flags).map((source) => ({ id: "a", about: "a", source })))}`;
}

test("with only --config, the form does not offer other libraries", () => {
  expect(formFor(CONFIG)).not.toMatch(/other libraries|name="peers"/i);
  expect(formFor(CONFIG)).toContain("<summary>Latency and duration</summary>");
});

test.each([
  ["the benchmark's own servers", {}],
  ["--url", URL_FLAG],
  ["--url beside --config", { ...URL_FLAG, ...CONFIG }],
])("with %s, the form offers other libraries", (_, flags) => {
  expect(formFor(flags)).toContain("Include other libraries");
});
