import { setTimeout as sleep } from "node:timers/promises";
import { type PostgresServer, until } from "@holdfast/test-servers";
import type { Fault } from "../chaos/fault.ts";
import {
  anyClock,
  anyMember,
  breakFor,
  hasClocks,
  pastDeadlines,
  severalTimes,
} from "../chaos/fault-steps.ts";
import type { Deployment } from "../fixture.ts";

const CLIENTS = `
  FROM pg_stat_activity
  WHERE backend_type = 'client backend' AND pid <> pg_backend_pid()`;
const BUSY = `${CLIENTS} AND state = 'active'`;
const WAITING = `${CLIENTS} AND wait_event_type = 'Lock'`;
const QUIET_TIMEOUT_MS = 20_000;
const ROUNDS = { countMax: 20, pauseMs: [1, 100] } as const;
const CANCEL_SOME = `
  SELECT pg_cancel_backend(pid) FROM pg_stat_activity
  WHERE backend_type = 'client backend' AND pid <> pg_backend_pid() AND state = 'active'
  ORDER BY random() LIMIT 3`;
type Session = Awaited<ReturnType<PostgresServer["connect"]>>;

/** SQLSTATE too_many_connections. */
const TOO_MANY_CONNECTIONS = "53300";
/** Above `max_connections` of every test server. */
const SESSION_COUNT_MAX = 1_000;
const RETRY_MS = 2;
/** Opening a hundred connections is slow on a busy machine. */
const EXHAUSTED_MS_MAX = 60_000;
/** Overflows the lock table with keys that the workers do not use. */
const TAKE_ALL = "SELECT pg_advisory_lock(7, n) FROM generate_series(1, 1000000) AS n";
const FREE_ALL = "SELECT pg_advisory_unlock_all()";
const MINUTE_MS = 60_000;
const TERMINATE_HOLDER = `
  SELECT pg_terminate_backend(pid), pid FROM pg_locks
  WHERE locktype = 'advisory' AND granted ORDER BY random() LIMIT 1`;

/** Faults of a PostgreSQL server and its sessions. */
export const postgresFaults: readonly Fault<Deployment<PostgresServer>>[] = [
  // Waiters are terminated first. Otherwise a waiter could acquire a lock before its holder is notified.
  {
    id: "sessions-terminated",
    about:
      "pg_terminate_backend ends all sessions, and new ones are blocked until all leases have expired",
    async inflict(scene) {
      const { server, proxy } = anyMember(scene);
      await breakFor(scene, {
        ...pastDeadlines(scene),
        async begin() {
          proxy.hold("to-server");
          await server.query(`SELECT pg_terminate_backend(pid) ${WAITING}`);
          const isQuiet = async (): Promise<boolean> =>
            (await server.query(`SELECT 1 ${BUSY}`)).length === 0;
          await until("no session is active", isQuiet, QUIET_TIMEOUT_MS);
          await server.query(`SELECT pg_terminate_backend(pid) ${CLIENTS}`);
        },
        end: () => proxy.heal(),
      });
    },
  },
  {
    id: "statements-cancelled",
    about: "running statements are cancelled, up to 20 times",
    async inflict(scene) {
      const client = await anyMember(scene).server.connect();
      let cancelledCount = 0;
      try {
        await severalTimes(scene, ROUNDS, async () => {
          cancelledCount += (await client.query(CANCEL_SOME)).rows.length;
        });
      } finally {
        await client.end();
      }
      scene.note(`${cancelledCount} statements`);
    },
  },
  {
    id: "connections-exhausted",
    about: "another client takes all remaining connections (53300)",
    async inflict(scene) {
      const { random, signal, ttlMsMax, note } = scene;
      const hog = new ConnectionHog(anyMember(scene).server);
      await breakFor(scene, {
        lastMs: random.between(0.1, 1.5) * ttlMsMax,
        begin() {
          const isOver = (): boolean => hog.wasRefused || hog.hasFailed || signal.aborted;
          return until("no connection is left", isOver, EXHAUSTED_MS_MAX);
        },
        end: () => hog.end(),
      });
      note(`${hog.count} connections`);
    },
  },
  {
    id: "lock-table-full",
    about: "another client fills the lock table (53200)",
    async inflict(scene) {
      const session = await anyMember(scene).server.connect();
      try {
        await breakFor(scene, {
          lastMs: scene.random.between(0.1, 1) * scene.ttlMsMax,
          begin: () => session.query(TAKE_ALL).then(assertFilled, assertFilled),
          async end() {
            await session.query(FREE_ALL);
          },
        });
      } finally {
        await session.end();
      }
    },
  },
  // When any timer fires, PostgreSQL compares all of them with the wall clock.
  {
    id: "server-clock-ahead",
    about: "the server's clock jumps forward by up to an hour",
    leftOut: "a forward clock jump ends sessions early",
    appliesTo: hasClocks,
    async inflict(scene) {
      const byMinutes = scene.random.between(1, 60);
      scene.note(`${Math.round(byMinutes)} minutes`);
      anyClock(scene).jump(byMinutes * MINUTE_MS);
      await scene.sleep(scene.ttlMsMax);
    },
  },
  {
    id: "holder-terminated",
    about: "pg_terminate_backend ends a session that holds a lock",
    leftOut: "the lock is freed at once, and a running holder is notified up to 50 ms later",
    async inflict(scene) {
      const rows = await anyMember(scene).server.query(TERMINATE_HOLDER);
      scene.note(rows.length === 0 ? "nothing was held" : `session ${rows[0]?.["pid"]}`);
    },
  },
];

/** Occupies every free connection, including those that other clients close, until `end()`. */
class ConnectionHog {
  readonly #server: PostgresServer;
  readonly #taken: Session[] = [];
  readonly #taking: Promise<void>;
  #wasRefused = false;
  #hasFailed = false;
  #isOver = false;

  constructor(server: PostgresServer) {
    this.#server = server;
    this.#taking = this.#takeAll();
    // `end()` rethrows the error.
    this.#taking.catch(() => {
      this.#hasFailed = true;
    });
  }

  /** Whether the server has refused a connection. */
  get wasRefused(): boolean {
    return this.#wasRefused;
  }

  /** Whether an unexpected error stopped it. */
  get hasFailed(): boolean {
    return this.#hasFailed;
  }

  get count(): number {
    return this.#taken.length;
  }

  async end(): Promise<void> {
    this.#isOver = true;
    try {
      await this.#taking;
    } finally {
      await Promise.all(this.#taken.map((session) => session.end()));
    }
  }

  async #takeAll(): Promise<void> {
    while (!this.#isOver && this.#taken.length < SESSION_COUNT_MAX) {
      try {
        this.#taken.push(await this.#server.connect());
      } catch (error) {
        if ((error as { readonly code?: string }).code !== TOO_MANY_CONNECTIONS) throw error;
        this.#wasRefused = true;
        await sleep(RETRY_MS);
      }
    }
  }
}

/** Checks that the statement failed because the lock table is full. The locks that it took remain held. */
function assertFilled(outcome: unknown): void {
  if (!(outcome instanceof Error && /out of shared memory/.test(outcome.message))) {
    throw new Error("the lock table did not fill up", { cause: outcome });
  }
}
