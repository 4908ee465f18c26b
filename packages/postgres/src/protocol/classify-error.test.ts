import { faultError } from "@holdfast/core/provider";
import { expect, test } from "vitest";
import { classifyError } from "./classify-error.ts";

const reply = (code: string, severity = "ERROR"): Error =>
  Object.assign(new Error('user "bob" of 10.0.0.1 may not'), { code, severity });

test.each([
  ["53300", "FATAL", "BACKEND_UNAVAILABLE", /max_connections/],
  ["53200", "ERROR", "LIMIT_EXCEEDED", /max_locks_per_transaction/],
  ["25006", "ERROR", "BACKEND_UNAVAILABLE", /primary/],
  ["28P01", "FATAL", "BACKEND_REJECTED", /password is wrong/],
  ["57P03", "FATAL", "BACKEND_UNAVAILABLE", /starting up/],
  ["42P05", "ERROR", "CONFIG_INVALID", /pooler/],
  ["XX000", "FATAL", "BACKEND_UNAVAILABLE", /pooler/],
  ["40001", "ERROR", "BACKEND_UNAVAILABLE", /transient error/],
  ["42601", "ERROR", "BACKEND_REJECTED", /rejected the statement/],
])("SQLSTATE %s (%s) maps to %s", (code, severity, ...[wanted, words]) => {
  const error = faultError("postgres", classifyError(reply(code, severity)));
  expect(error).toMatchObject({ code: wanted, outcome: "not-applied" });
  expect(error.message).toMatch(words);
});

test.each([
  [{ code: "CERT_HAS_EXPIRED" }, /has expired/],
  [{ code: "ERR_TLS_CERT_ALTNAME_INVALID" }, /another host name/],
  [{ code: "SELF_SIGNED_CERT_IN_CHAIN" }, /authority/],
  [{ code: "UNABLE_TO_VERIFY_LEAF_SIGNATURE" }, /authority/],
  [{ code: "ERR_SSL_TLSV1_ALERT_UNKNOWN_CA" }, /client certificate/],
  [{ message: "The server does not support SSL connections" }, /not support TLS/],
  [{ code: "XX000", severity: "FATAL", message: "Tenant or user not found" }, /rejected the user/],
])("a permanent connection error is reported immediately: %j", (fields, words) => {
  const error = faultError("postgres", classifyError(Object.assign(new Error("x"), fields)));
  expect(error).toMatchObject({ code: "BACKEND_REJECTED", outcome: "not-applied" });
  expect(error.message).toMatch(words);
});

test("a session has ended if the server reports it, and is in doubt if the connection broke", () => {
  for (const code of ["57P01", "57P02", "57P05"]) {
    expect(classifyError(reply(code, "FATAL"))).toMatchObject({ isEnd: true, isAnswer: false });
  }
  const broken = Object.assign(new Error("read ECONNRESET"), {
    code: "ECONNRESET",
    syscall: "read",
  });
  expect(classifyError(broken)).toEqual({
    kind: "unknown",
    reason: "ECONNRESET",
    text: "the connection failed",
  });
  expect(classifyError(reply("57014"))).toMatchObject({ isEnd: false, isAnswer: true });
});

test("an authentication error does not repeat the user or address", () => {
  const error = faultError("postgres", classifyError(reply("28000", "FATAL")));
  expect(`${error.message} ${String(error.cause)}`).not.toMatch(/bob|10\.0\.0\.1/);
});

test.each([
  [new Error("no token for postgres://app:secret@db\n"), "no token for postgres://***@db"],
  [new AggregateError([new Error("connect ECONNREFUSED")], "all failed"), "connect ECONNREFUSED"],
  [{ code: "08P01", severity: "FATAL", message: "no such database" }, "no such database"],
  ["thrown as a string", "thrown as a string"],
])("an unexplained error includes its cause: %s", (error, cause) => {
  expect(classifyError(error).text).toContain(cause);
});

test.each([
  ["25P03", "ВАЖНО", false],
  ["57P03", "FATALE", false],
  ["42501", "FEHLER", true],
  ["3D000", "ERROR", true],
])("after SQLSTATE %s with severity %s, the session is open: %s", (code, severity, isOpen) => {
  expect(classifyError(reply(code, severity)).isAnswer).toBe(isOpen);
});
