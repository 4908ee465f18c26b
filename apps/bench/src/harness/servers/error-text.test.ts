import * as fc from "fast-check";
import { expect, test } from "vitest";
import { errorText } from "./error-text.ts";

test("a URL's password is removed in both encoded and decoded form", async () => {
  const password = fc.string({ minLength: 1, unit: "grapheme" }).filter((word) => word !== "*");
  await fc.assert(
    fc.property(password, fc.string(), (secret, around) => {
      const encoded = encodeURIComponent(secret);
      const url = `redis://user:${encoded}@host:6379`;
      const text = errorText(`${around} ${url} ${secret} ${encoded}`, [url]);
      // A mask's asterisks, or the text on both sides of a mask, can spell a short password by chance.
      for (const rest of text.split(/\*{3,}/)) {
        expect(rest).not.toContain(secret);
        expect(rest).not.toContain(encoded);
      }
    }),
    {
      examples: [
        [" *", "a"],
        ["* ", ""],
        ["#  ", "#"],
      ],
    },
  );
});

test("a password in the query string is removed", () => {
  const url = "redis://host:6379?password=pw";
  expect(errorText("AUTH pw failed", [url])).toBe("AUTH *** failed");
});

test("text without a password is unchanged", () => {
  expect(errorText("connect ECONNREFUSED", ["redis://host:6379"])).toBe("connect ECONNREFUSED");
});
