import { randomBytes } from "node:crypto";
import { type RedisServer, startFaultProxy, until } from "@holdfast/test-servers";
import type { Fault } from "../chaos/fault.ts";
import { anyClock, anyMember, breakFor, hasClocks, severalTimes } from "../chaos/fault-steps.ts";
import type { Deployment } from "../fixture.ts";

/** Below the clock drift allowance of every TTL. */
const STEP_MS_MAX = 4;
const KILLS = { countMax: 5, pauseMs: [5, 250] } as const;
const FLUSHES = { countMax: 50, pauseMs: [1, 40] } as const;

/** The server blocks for this long before it starts to reply BUSY. */
const BUSY_AFTER_MS = 20;
const PASSWORD_BYTES = 16;
/** The start of every Pub/Sub message, in both RESP2 and RESP3. */
const MESSAGE = "$7\r\nmessage\r\n";
/** Matches lock keys, but not their queues or counters. */
const LOCK = /^holdfast:\{[^}]*\}$/;

/** Faults of one Redis server, standalone or in a quorum. */
export const redisServerFaults: readonly Fault<Deployment<RedisServer>>[] = [
  // Imitates NTP stepping a slow clock.
  {
    id: "server-clock-nudged",
    about: `the clock of the server steps forward by up to ${STEP_MS_MAX} ms`,
    appliesTo: hasClocks,
    async inflict(scene) {
      const { random, ttlMsMax, sleep, note } = scene;
      const byMs = random.between(1, STEP_MS_MAX);
      note(`${byMs.toFixed(1)} ms`);
      anyClock(scene).jump(byMs);
      // Two steps within one lease could exceed the drift allowance.
      await sleep(ttlMsMax);
    },
  },
  {
    id: "clients-killed",
    about: "CLIENT KILL disconnects all clients, up to five times in a row",
    async inflict(scene) {
      const { server } = anyMember(scene);
      await using client = await server.connect();
      await severalTimes(scene, KILLS, async () => {
        await client.command("CLIENT", "KILL", "TYPE", "normal");
        await client.command("CLIENT", "KILL", "TYPE", "pubsub");
      });
    },
  },
  {
    id: "scripts-flushed",
    about: "SCRIPT FLUSH, up to 50 times",
    async inflict(scene) {
      const { server } = anyMember(scene);
      await using client = await server.connect();
      await severalTimes(scene, FLUSHES, () => client.command("SCRIPT", "FLUSH"));
    },
  },
  {
    id: "memory-full",
    about: "the server reaches maxmemory under the noeviction policy",
    async inflict(scene) {
      const { server } = anyMember(scene);
      const limit = async (bytes: number): Promise<void> => {
        await server.command("CONFIG", "SET", "maxmemory", bytes);
      };
      await breakFor(scene, {
        lastMs: scene.random.between(0.1, 1.5) * scene.ttlMsMax,
        begin: () => limit(1),
        end: () => limit(0),
      });
    },
  },
  // Imitates an aborted failover.
  {
    id: "server-read-only",
    about: "the server becomes a replica for a while (READONLY or MASTERDOWN)",
    async inflict(scene) {
      const { random, note, ttlMsMax } = scene;
      const { server } = anyMember(scene);
      // The master never responds, so the server keeps its data.
      await using master = await startFaultProxy({ target: server });
      master.blackHole();
      const answersReads = random.chance(0.5);
      note(answersReads ? "READONLY" : "MASTERDOWN");
      await breakFor(scene, {
        lastMs: random.between(0.1, 1.5) * ttlMsMax,
        async begin() {
          const stale = answersReads ? "yes" : "no";
          await server.command("CONFIG", "SET", "replica-serve-stale-data", stale);
          await server.command("REPLICAOF", master.host, master.port);
        },
        async end() {
          await server.command("REPLICAOF", "NO", "ONE");
        },
      });
    },
  },
  {
    id: "server-busy",
    about: "another client's script blocks the server (BUSY) until SCRIPT KILL",
    async inflict(scene) {
      const { server } = anyMember(scene);
      await server.command("CONFIG", "SET", "lua-time-limit", BUSY_AFTER_MS);
      await using client = await server.connect({ timeoutMs: 2 * 60_000 });
      let hasEnded = false;
      await breakFor(scene, {
        lastMs: scene.random.between(0.1, 1) * scene.ttlMsMax,
        begin() {
          const running = client.command("EVAL", "while true do end", 0).catch(() => undefined);
          void running.then(() => {
            hasEnded = true;
          });
        },
        async end() {
          // SCRIPT KILL fails until the script is running, so retry it.
          await until("the script has ended", async () => {
            await server.command("SCRIPT", "KILL").catch(() => undefined);
            return hasEnded;
          });
        },
      });
    },
  },
  {
    id: "password-demanded",
    about: "the server disconnects all clients and requires an unknown password (NOAUTH)",
    async inflict(scene) {
      const { server } = anyMember(scene);
      const password = randomBytes(PASSWORD_BYTES).toString("hex");
      await using client = await server.connect();
      await breakFor(scene, {
        lastMs: scene.random.between(0.1, 1.5) * scene.ttlMsMax,
        async begin() {
          await client.command("CONFIG", "SET", "requirepass", password);
          await client.command("CLIENT", "KILL", "TYPE", "normal");
          await client.command("CLIENT", "KILL", "TYPE", "pubsub");
        },
        async end() {
          await client.command("CONFIG", "SET", "requirepass", "");
        },
      });
    },
  },
  {
    id: "notifications-lost",
    about: "Pub/Sub connections silently stop delivering messages",
    async inflict(scene) {
      // In a quorum, any member may host the queue of a name.
      const links = scene.deployment.members.map(({ proxy }) => proxy);
      await breakFor(scene, {
        lastMs: scene.random.between(0.3, 1.5) * scene.ttlMsMax,
        begin() {
          for (const link of links) link.drop("to-client", MESSAGE);
        },
        async end() {
          await Promise.all(links.map((link) => link.heal()));
        },
      });
    },
  },
  {
    id: "flushed",
    about: "FLUSHALL while locks are held",
    leftOut:
      "a flushed server loses held locks, and so does a quorum that granted them by a bare majority",
    async inflict(scene) {
      const { server } = anyMember(scene);
      await server.command("FLUSHALL");
    },
  },
  {
    id: "lock-deleted",
    about: "the key of a held lock is deleted",
    leftOut: "the next caller acquires the lock, and the holder notices only at its next renewal",
    async inflict(scene) {
      const { random, note } = scene;
      const { server } = anyMember(scene);
      const keys = ((await server.command("KEYS", "*")) as readonly unknown[]).map(String);
      const locks = keys.filter((key) => LOCK.test(key));
      if (locks.length === 0) return note("nothing was held");
      const key = random.pick(locks);
      note(key);
      await server.command("DEL", key);
    },
  },
];
