import { expect, test } from "vitest";
import type { RedisConnection } from "../driver/redis-connection.ts";
import type { CommandResponse } from "./sent-command.ts";
import { TokenProposals } from "./token-proposals.ts";

const SERVER_MS = 1_734_534_425_123;

function responseOn(
  connection: RedisConnection,
  more: Partial<CommandResponse> = {},
): CommandResponse {
  const { epoch } = connection;
  return { connection, epoch, isEpochKept: true, sentAtMs: 0, reply: "", ...more };
}

function connectionOf(epoch: number): RedisConnection {
  return { epoch } as RedisConnection;
}

test("proposed tokens increase and stay behind the server's clock", () => {
  const proposals = new TokenProposals();
  const connection = connectionOf(1);
  expect(proposals.next(connection, 0).text).toBe("");
  proposals.recordTime(responseOn(connection), SERVER_MS, 10);
  const first = Number(proposals.next(connection, 10).text);
  expect(first).toBe(SERVER_MS * 1_000);
  expect(proposals.next(connection, 10).text).toBe(String(first + 1));
  const later = Number(proposals.next(connection, 60).text);
  expect(later).toBeGreaterThan(first + 1);
  expect(later).toBeLessThan(first + 50_000);
});

test("the server's clock is read on a new connection, after one second and after a slow reply", () => {
  const proposals = new TokenProposals();
  const connection = { epoch: 1 };
  const present = connection as RedisConnection;
  proposals.recordTime(responseOn(present), SERVER_MS, 60);
  expect(proposals.next(present, 60).text).toBe("");
  proposals.recordTime(responseOn(present), SERVER_MS, 10);
  expect(proposals.next(connectionOf(1), 11).text).toBe("");
  expect(proposals.next(undefined, 11).text).toBe("");
  expect(proposals.next(present, 1_010).text).toBe("");
  expect(proposals.next(present, 1_009).text).not.toBe("");
  connection.epoch = 2;
  expect(proposals.next(present, 11).text).toBe("");
});

test("G-04 a proposed token is not trusted after the connection changes, because higher tokens may exist", () => {
  const proposals = new TokenProposals();
  const connection = connectionOf(1);
  proposals.recordTime(responseOn(connection), SERVER_MS, 10);
  const proposal = proposals.next(connection, 20);
  expect(proposals.isSound(proposal, responseOn(connection))).toBe(true);
  expect(proposals.isSound(proposal, responseOn(connection, { isEpochKept: false }))).toBe(false);
  expect(proposals.isSound(proposal, responseOn(connectionOf(1)))).toBe(false);
  expect(proposals.isSound(proposal, responseOn(connection, { epoch: 2 }))).toBe(false);
});
