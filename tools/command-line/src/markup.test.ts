import * as fc from "fast-check";
import { expect, test } from "vitest";
import { html } from "./markup.ts";

test("interpolated values are escaped", async () => {
  const name = `<script>alert("x")</script>' onload='`;
  expect(String(html`<b title="${name}">${name}</b>`)).not.toMatch(/<script|"x"|' onload/);
  await fc.assert(
    fc.property(fc.string(), (text) => {
      expect(String(html`${text}`)).not.toMatch(/[<>"']|&(?!\w+;|#39;)/);
    }),
  );
});

test("nested markup is kept, lists are joined and undefined is omitted", () => {
  const items = ["a&b", "c"].map((item) => html`<li>${item}</li>`);
  expect(String(html`<ul>${items}${undefined}${0}</ul>`)).toBe(
    "<ul><li>a&amp;b</li><li>c</li>0</ul>",
  );
});
