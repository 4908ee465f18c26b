import { expect, test } from "vitest";
import { scenarioForm } from "./scenario-form.ts";
import { scenarioUrlsOf } from "./selection.ts";

function formFor(flags: readonly string[]): string | undefined {
  const urls = scenarioUrlsOf(flags);
  return urls && `${scenarioForm(urls)}`;
}

test.each(["--config c.json --backend a", "--url memory:"])("%s offers no scenarios", (flags) => {
  expect(formFor(flags.split(" "))).toBeUndefined();
});

test("with a user's server, the form offers only what can run there", () => {
  const form = formFor(["--url", "redis://:secret@127.0.0.1:1"]);
  expect(form).toContain("can use redis://127.0.0.1:1.");
  for (const id of ["redis-ioredis", "memory", "contended"])
    expect(form).toContain(`value="${id}"`);
  for (const id of ["postgres", "redlock-5", "member-down"]) {
    expect(formFor([])).toContain(`value="${id}"`);
    expect(form).not.toContain(`value="${id}"`);
  }
});
