import { expect, test } from "vitest";
import { sampleWorkload } from "../../test/workload-sample.ts";
import { titleOf } from "./result-title.ts";

function titleWith(isSet: boolean): string {
  const commits = { requestedMs: 2, times: [{ id: "postgres", isSet, measuredMs: 5 }] };
  return titleOf({ id: "run", report: sampleWorkload([], { commits }) });
}

test("a title states the commit time that --commit achieved, not the one that it requested", () => {
  expect(titleWith(true)).toContain(", 5.00 ms commit on PostgreSQL");
  expect(titleWith(false)).not.toContain("commit");
});
