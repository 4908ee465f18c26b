import { expect, test } from "vitest";
import { classifyLibraryError } from "./library-error.ts";

const server = { code: "22P02", severity: "ERROR", message: "invalid input" };
const wrapped = (fields: object): Error => Object.assign(new Error("params: secret"), fields);

test.each([
  ["Drizzle", wrapped({ cause: server })],
  ["Sequelize", wrapped({ parent: server })],
  ["Bun.SQL", { ...server, code: "ERR_POSTGRES_SERVER_ERROR", errno: "22P02" }],
  ["Prisma's engine", wrapped({ code: "P2010", meta: { code: "22P02", message: server.message } })],
  ["a wrapper that keeps only the code", { code: "22P02", message: server.message }],
])("an SQL error from %s is reported as the server's", (_library, error) => {
  expect(classifyLibraryError(error)).toMatchObject({
    kind: "permanent",
    reason: "22P02",
    text: "the server rejected the statement: invalid input",
  });
});

test("only a network error is reported as a failed connection", () => {
  const network = wrapped({ cause: { code: "EPIPE", syscall: "write" } });
  expect(classifyLibraryError(network).text).toBe("the connection failed");
  expect(classifyLibraryError(new Error("expected 7 bindings"))).toMatchObject({
    kind: "unknown",
    text: "the query failed: expected 7 bindings",
  });
});
