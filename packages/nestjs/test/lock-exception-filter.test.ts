import { LockError } from "@holdfast/core";
import { Logger } from "@nestjs/common";
import { ExecutionContextHost } from "@nestjs/core/helpers/execution-context-host.js";
import { expect, onTestFinished, test, vi } from "vitest";
import { LockExceptionFilter } from "../src/index.ts";

const error = new LockError("WAIT_TIMEOUT", 'lock "a" was not acquired');

function runFilter(type: string, args: unknown[]): unknown {
  const host = new ExecutionContextHost(args);
  host.setType(type);
  return new LockExceptionFilter().catch(error, host);
}

// NestJS applies its default handling if a filter returns undefined. If it throws, a microservice sends no reply.
test.each(["rpc", "graphql"])("an error in a %s handler is left to NestJS", (type) => {
  expect(runFilter(type, [{}, {}])).toBeUndefined();
});

test("an error in a gateway is logged and sent to the client, without the lock's name", () => {
  const log = vi.spyOn(Logger.prototype, "error").mockImplementation(() => {});
  onTestFinished(() => log.mockRestore());
  const client = { emit: vi.fn() };
  runFilter("ws", [client, {}]);
  expect(client.emit.mock.calls).toEqual([
    ["exception", { status: "error", message: "Conflict", code: "WAIT_TIMEOUT" }],
  ]);
  expect(log).toHaveBeenCalledWith('WAIT_TIMEOUT: lock "a" was not acquired');
});
