import { expect, test } from "vitest";
import { certificateFault, type Fault, faultError, redactedMessage } from "./fault.ts";

test("a fault's kind determines its error code and outcome", () => {
  for (const [kind, code, outcome] of [
    ["passing", "BACKEND_UNAVAILABLE", "not-applied"],
    ["permanent", "BACKEND_REJECTED", "not-applied"],
    ["unknown", "BACKEND_UNAVAILABLE", "unknown"],
  ] as const) {
    const fault: Fault = { kind, reason: "FULL", text: "the disk is full" };
    const error = faultError("backend", fault, { lockName: "a" });
    expect(error).toMatchObject({
      code,
      outcome,
      lockName: "a",
      cause: { name: "BackendFault", code: "FULL" },
    });
    expect(error.message).toBe('backend for lock "a": FULL: the disk is full');
  }
});

test("a fault can set its code, and the caller can mark it as never sent", () => {
  const fault: Fault = { kind: "unknown", reason: "X", text: "x", code: "LIMIT_EXCEEDED" };
  expect(faultError("backend", fault, { outcome: "not-applied" })).toMatchObject({
    code: "LIMIT_EXCEEDED",
    outcome: "not-applied",
    message: "backend: X: x",
  });
});

test("a certificate error is found by its code or message, also among causes", () => {
  const expired = Object.assign(new Error("handshake failed"), { code: "CERT_HAS_EXPIRED" });
  const wrapped = new Error("no server was selected", {
    cause: new AggregateError([expired], "all failed"),
  });
  expect(certificateFault(wrapped)).toMatchObject({
    kind: "permanent",
    reason: "CERT_HAS_EXPIRED",
  });
  expect(certificateFault(new Error("Last error: self-signed certificate"))).toMatchObject({
    reason: "CERTIFICATE",
    text: expect.stringContaining("tls.ca"),
  });
});

test("other errors are not certificate faults, even with a cycle of causes", () => {
  const reset = Object.assign(new Error("read ECONNRESET"), { code: "ECONNRESET" });
  reset.cause = reset;
  for (const error of [reset, undefined, "closed"]) expect(certificateFault(error)).toBeUndefined();
});

test.each([
  ["cannot reach redis://app:p@ss@db:6379/0", "cannot reach redis://***@db:6379/0"],
  ["bad URL mysql://db/shop?token=secret&a=b here", "bad URL mysql://db/shop?*** here"],
  ["host=db password='two words' user=app", "host=db password=*** user=app"],
  ["host=db password=secret)", "host=db password=***"],
  ["pwd=secret;password='two words'", "pwd=***"],
  ["first\r\nsecond\n", "first second"],
])("the message %j is redacted to %j", (message, redacted) => {
  expect(redactedMessage(new Error(message))).toBe(redacted);
  expect(redactedMessage(new AggregateError([new Error(message)], "all failed"))).toBe(redacted);
});
