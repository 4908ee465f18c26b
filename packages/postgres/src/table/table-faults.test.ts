import { expect, test } from "vitest";
import { classifyTableError } from "./table-faults.ts";

test.each(["26000", "42P05"])("the prepared statement error %s advises prepare: false", (code) => {
  expect(classifyTableError({ code })).toMatchObject({
    kind: "permanent",
    text: expect.stringContaining("set prepare: false"),
  });
});
