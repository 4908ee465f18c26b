import { faultError } from "@holdfast/core/provider";
import { expect, test } from "vitest";
import { fromErrorRecord, toErrorRecord } from "./error-record.ts";

test("a fault keeps its address and the requested delay across threads", () => {
  const fields = { address: "db:443", retryAfterMs: 2_000 };
  const fault = { reason: "429", text: "too many requests", ...fields };
  const error = faultError("acme", { ...fault, kind: "passing" }, {});
  expect(fromErrorRecord(structuredClone(toErrorRecord(error)))).toMatchObject({
    code: "BACKEND_UNAVAILABLE",
    outcome: "not-applied",
    cause: { code: "429", ...fields },
  });
});
