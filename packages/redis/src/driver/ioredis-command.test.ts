import { Redis } from "ioredis";
import { Redis as Redis5 } from "ioredis5";
import { Redis as Valkey } from "iovalkey";
import { describe, expect, test } from "vitest";
import { commandSender } from "./ioredis-command.ts";

interface Client {
  sendCommand(command: unknown): unknown;
  call(...command: string[]): Promise<unknown>;
}

const ignored = { succeed: () => undefined, fail: () => undefined };

describe.each<[string, (options?: object) => Client]>([
  ["ioredis 6", (options) => new Redis({ lazyConnect: true, ...options }) as Client],
  ["ioredis 5", (options) => new Redis5({ lazyConnect: true, ...options }) as Client],
  ["iovalkey", (options) => new Valkey({ lazyConnect: true, ...options }) as Client],
])("%s", (_, make) => {
  test("sends a command equivalent to the driver's own", () => {
    const client = make();
    const sent: { name: string; args: unknown[]; toWritable(stream: object): unknown }[] = [];
    client.sendCommand = (command: unknown) => sent.push(command as (typeof sent)[0]);
    const command = ["evalsha", "sha", "1", "lock:{é}", ""] as const;
    commandSender(client)?.(command, ignored);
    void client.call(...command);
    const [ours, theirs] = sent;
    expect(ours?.toWritable({})).toBe(theirs?.toWritable({}));
    expect([ours?.name, ours?.args]).toEqual([theirs?.name, theirs?.args]);
  });

  test.each([{ keyPrefix: "p:" }, { commandTimeout: 1 }, { enableAutoPipelining: true }])(
    "the fast path for commands is disabled for a client with %o",
    (options) => {
      expect(commandSender(make(options))).toBe(undefined);
    },
  );
});
