import type { Outcome } from "@holdfast/core";
import { faultError } from "@holdfast/core/provider";
import { expect, test } from "vitest";
import { classifyError, reasonOf } from "./classify-error.ts";

/** Error messages of etcd 3.4 and grpc-js, as etcd3 reports them. */
const cases: readonly (readonly [message: string, reason: string, outcome: Outcome])[] = [
  ["8 RESOURCE_EXHAUSTED: etcdserver: mvcc: database space exceeded", "NOSPACE", "not-applied"],
  ["7 PERMISSION_DENIED: etcdserver: permission denied", "PERMISSION", "not-applied"],
  ["3 INVALID_ARGUMENT: etcdserver: user name is empty", "AUTH", "not-applied"],
  ["16 UNAUTHENTICATED: etcdserver: invalid auth token", "LOGIN", "not-applied"],
  ["3 INVALID_ARGUMENT: etcdserver: revision of auth store is old", "LOGIN", "not-applied"],
  ["14 UNAVAILABLE: etcdserver: no leader", "NO_LEADER", "not-applied"],
  ["14 UNAVAILABLE: etcdserver: request timed out", "UNAVAILABLE", "unknown"],
  ["14 UNAVAILABLE: etcdserver: leader changed", "UNAVAILABLE", "unknown"],
  ["14 UNAVAILABLE: Connection dropped", "UNAVAILABLE", "unknown"],
  ["14 UNAVAILABLE: No connection established", "UNAVAILABLE", "not-applied"],
  ["4 DEADLINE_EXCEEDED: Deadline exceeded", "DEADLINE_EXCEEDED", "unknown"],
  ["4 DEADLINE_EXCEEDED: after 0.2s, Waiting for LB pick", "UNAVAILABLE", "not-applied"],
  ["5 NOT_FOUND: etcdserver: requested lease not found", "LEASE", "not-applied"],
  ["5 NOT_FOUND: anything", "NOT_FOUND", "not-applied"],
  ["something else", "UNKNOWN", "unknown"],
];
const PERMANENT = new Set(["NOSPACE", "PERMISSION", "AUTH", "NOT_FOUND"]);

test.each(cases)("classifies the driver error: %s", (message, reason, outcome) => {
  const code = PERMANENT.has(reason) ? "BACKEND_REJECTED" : "BACKEND_UNAVAILABLE";
  const error = faultError("etcd", classifyError(new Error(message)));
  expect(error).toMatchObject({ code, outcome, cause: { code: reason } });
});

test("a raw gRPC error is classified by its status code", () => {
  const error = Object.assign(new Error("cancelled"), { code: 1 });
  expect(classifyError(error)).toMatchObject({ reason: "CANCELLED", kind: "unknown" });
});

test("an error describes the failure without quoting the driver", () => {
  const message = "14 UNAVAILABLE: No connection established to 10.0.0.7:2379";
  const error = faultError("etcd", classifyError(new Error(message)), { lockName: "a" });
  expect(error).toMatchObject({ code: "BACKEND_UNAVAILABLE", lockName: "a" });
  expect(error.outcome).toBe("not-applied");
  expect(`${error.message} ${error.cause}`).not.toContain("10.0.0.7");
  expect(reasonOf(error)).toBe("UNAVAILABLE");
});
