import { expect, test } from "vitest";
import type { Operation, Request } from "../etcd/messages.ts";
import { KnownLeftovers } from "./known-leftovers.ts";

const DONE = { header: { revision: "7", raft_term: "2" }, succeeded: true };
const range = (name: string) => ({ key: Buffer.from(`p/${name}/`) });
const put = (key: string, value: string): Operation => ({
  request_put: { key: Buffer.from(key), value: Buffer.from(value) },
});
const txn = (...success: Operation[]): Request => ({ method: "txn", body: { success } });
const sent = (request: Request, sender = "c1") => ({ sender, label: "", request });

const REQUESTS = {
  tombstone: sent(txn(put("p//h1", ""), { request_range: range("a") })),
  sweep: sent({ method: "range", body: range("a") }),
  acquire: sent(txn(put("p/a/c1-0", "h1:0:"))),
  "another process's sweep": sent({ method: "range", body: range("a") }, "c2"),
  "another lock's sweep": sent({ method: "range", body: range("b") }),
  "another holder's acquire": sent(txn(put("p/a/c1-0", "h2:0:"))),
};

type Step = keyof typeof REQUESTS | "lost tombstone";

function isExempt(...steps: Step[]): boolean {
  const known = new KnownLeftovers();
  for (const step of steps) {
    known.sent(REQUESTS[step === "lost tombstone" ? "tombstone" : step]);
    if (step === "lost tombstone") continue;
    known.executed(REQUESTS[step], DONE);
    known.confirmed(REQUESTS[step]);
  }
  return known.has({ create_revision: "7" });
}

test("a key is exempt if its acquire arrives after a failed tombstone and the sweep", () => {
  expect(isExempt("lost tombstone", "sweep", "acquire")).toBe(true);
});

test.for<{ steps: Step[] }>([
  { steps: ["sweep", "acquire"] },
  { steps: ["lost tombstone", "sweep", "acquire", "tombstone"] },
  { steps: ["tombstone", "lost tombstone", "sweep", "acquire"] },
  { steps: ["lost tombstone", "acquire", "sweep"] },
  { steps: ["sweep", "lost tombstone", "acquire"] },
  { steps: ["lost tombstone", "another process's sweep", "acquire"] },
  { steps: ["lost tombstone", "another lock's sweep", "acquire"] },
  { steps: ["lost tombstone", "sweep", "another holder's acquire"] },
])("a key is not exempt after $steps", ({ steps }) => {
  expect(isExempt(...steps)).toBe(false);
});
