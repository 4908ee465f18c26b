import { manualClock } from "@holdfast/core";
import type { IoredisClient } from "@holdfast/redis";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { SimulatedClient } from "../src/redis/simulated-client.ts";
import { SimulatedRedis } from "../src/redis/simulated-redis.ts";
import { DirectWire } from "./client/direct-wire.ts";
import { realStage, type Stage, simulatedStage } from "./client/stages.ts";

const EVENTS = ["connecting", "connect", "ready", "close", "reconnecting", "end"];
const IOREDIS_DEFAULTS = { resend: true, offlineQueue: true };
const CAREFUL = { resend: false, offlineQueue: false };

/** The same tests run on real ioredis with a real server, and on the simulated client and server. */
describe.each([
  ["ioredis", realStage],
  ["the simulated client", simulatedStage],
])("%s", (_name, openStage) => {
  let stage: Stage;
  beforeEach(async () => {
    stage = await openStage();
  });
  afterEach(async () => {
    await stage.close();
  });

  /** Returns a live list of the events that the client emits. */
  function listen(client: IoredisClient): string[] {
    const events: string[] = [];
    for (const event of EVENTS) client.on(event, () => events.push(event));
    client.on("error", () => {});
    return events;
  }

  async function ready(
    options: typeof CAREFUL,
  ): Promise<{ client: IoredisClient; events: string[] }> {
    const client = stage.open(options);
    const events = listen(client);
    await stage.until("the client is ready", () => events.includes("ready"));
    events.length = 0;
    return { client, events };
  }

  test("connects automatically and is ready once the server responds", async () => {
    const client = stage.open(CAREFUL);
    const events = listen(client);
    expect(client.status).toBe("connecting");
    await stage.until("the client is ready", () => client.status === "ready");
    await stage.until("the ready event is emitted", () => events.includes("ready"));
    expect(events).toEqual(["connecting", "connect", "ready"]);
    expect(await client.call("PING")).toBe("PONG");
  });

  test("reconnects automatically after a reset", async () => {
    const { client, events } = await ready(CAREFUL);
    stage.cut();
    await stage.until("the client has reconnected", () => events.includes("ready"));
    expect(events).toEqual(["close", "reconnecting", "connecting", "connect", "ready"]);
    expect(await client.call("PING")).toBe("PONG");
  });

  test("returns replies and errors in command order", async () => {
    const { client } = await ready(CAREFUL);
    const replies = await Promise.allSettled([
      client.call("SET", "key", "value"),
      client.call("evalsha", "0".repeat(40), "0"),
      client.call("GET", "key"),
    ]);
    expect(replies).toMatchObject([
      { value: "OK" },
      { reason: { message: expect.stringMatching(/^NOSCRIPT /) } },
      { value: "value" },
    ]);
  });

  /** Sends a command that is executed but whose reply is lost. */
  async function loseReply(client: IoredisClient): Promise<Sent> {
    await stage.ask("SET", "key", "value");
    stage.loseReplies();
    const sent = send(client, "DEL", "key");
    await stage.until("the reply is lost", () => stage.hasLost());
    return sent;
  }

  test("resends unanswered commands if configured to", async () => {
    const { client } = await ready(IOREDIS_DEFAULTS);
    const sent = await loseReply(client);
    await stage.heal();
    await stage.until("the resent command gets a reply", () => sent.isSettled);
    // The original command already deleted the key.
    expect(await sent.reply).toBe(0);
  });

  test("otherwise rejects unanswered commands after the close event", async () => {
    const { client, events } = await ready(CAREFUL);
    const sent = await loseReply(client);
    let eventsBefore: readonly string[] = [];
    sent.reply.catch(() => {
      eventsBefore = [...events];
    });
    await stage.heal();
    await expect(sent.reply).rejects.toThrow("Reached the max retries per request limit");
    expect(eventsBefore).toContain("close");
    await stage.until("the client has reconnected", () => events.includes("ready"));
    expect(client.status).toBe("ready");
  });

  test("queues or rejects commands while offline, as configured", async () => {
    const refusing = stage.open(CAREFUL);
    listen(refusing);
    await expect(refusing.call("PING")).rejects.toThrow("Stream isn't writeable");
    const queueing = stage.open(IOREDIS_DEFAULTS);
    listen(queueing);
    const replies = ["1", "2"].map((value) => send(queueing, "SET", "key", value));
    await stage.until("both commands get a reply", () =>
      replies.every(({ isSettled }) => isSettled),
    );
    expect(await stage.ask("GET", "key")).toBe("2");
  });

  test("resends unanswered commands before the offline queue", async () => {
    const { client, events } = await ready(IOREDIS_DEFAULTS);
    const first = await loseReply(client);
    stage.refuse();
    stage.cut();
    await stage.until("the client is offline", () => events.includes("reconnecting"));
    const second = send(client, "SET", "key", "offline");
    await stage.heal();
    await stage.until("both commands get a reply", () => first.isSettled && second.isSettled);
    expect(await first.reply).toBe(0);
    expect(await stage.ask("GET", "key")).toBe("offline");
  });

  test("rejects commands after repeated failures, and keeps reconnecting", async () => {
    const { client, events } = await ready(IOREDIS_DEFAULTS);
    stage.refuse();
    stage.cut();
    await stage.until("the client is offline", () => events.includes("reconnecting"));
    const sent = send(client, "PING");
    await stage.until("the command is rejected", () => sent.isSettled);
    await expect(sent.reply).rejects.toThrow("Reached the max retries per request limit");
    expect(events.filter((event) => event === "reconnecting")).toHaveLength(21);
    await stage.heal();
    await stage.until("the client has reconnected", () => events.includes("ready"));
  });

  test("rejects all commands after disconnect, and does not reconnect", async () => {
    const { client, events } = await ready(IOREDIS_DEFAULTS);
    const sent = await loseReply(client);
    client.disconnect();
    await stage.until("the client has ended", () => events.includes("end"));
    await expect(sent.reply).rejects.toThrow("Connection is closed.");
    await expect(client.call("PING")).rejects.toThrow("Connection is closed.");
    expect(events).toEqual(["close", "end"]);
    await stage.heal();
    await client.connect();
    await stage.until("the client has reconnected", () => client.status === "ready");
  });
});

test("a hung connection attempt times out and is retried", async () => {
  const clock = manualClock();
  const server = new SimulatedRedis({ nowUs: () => 0, runId: "run" });
  const wire = new DirectWire(server);
  wire.isSilent = true;
  const client = new SimulatedClient({ wire, clock, ...CAREFUL });
  await clock.advance(999);
  expect(client.status).toBe("connecting");
  await clock.advance(1);
  expect(client.status).toBe("reconnecting");
  wire.heal();
  await clock.advance(40);
  expect(client.status).toBe("ready");
  expect(clock.pendingTimers).toBe(0);
  // The backoff restarts after a successful connection.
  wire.cut();
  await clock.advance(40);
  expect(client.status).toBe("ready");
});

interface Sent {
  readonly reply: Promise<unknown>;
  readonly isSettled: boolean;
}

/** Sends a command, and exposes whether it has settled. */
function send(client: IoredisClient, command: string, ...operands: string[]): Sent {
  const sent = { reply: client.call(command, ...operands), isSettled: false };
  const settle = (): void => {
    sent.isSettled = true;
  };
  sent.reply.then(settle, settle);
  return sent;
}
