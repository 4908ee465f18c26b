import { type LockClient, NO_ABILITIES, requireUrl, type Strategy } from "../bench/strategy.ts";

const ACQUIRE = {
  name: "acquire",
  text: "SELECT pg_try_advisory_lock(hashtextextended($1, 0)) AS granted",
} as const;
const RELEASE = {
  name: "release",
  text: "SELECT pg_advisory_unlock(hashtextextended($1, 0))",
} as const;

/** The minimal lock with pg, which bounds the speed of every strategy on that driver. */
export const rawPg: Strategy = {
  id: "raw-pg",
  about: "baseline: prepared advisory lock statements on one session, with pg",
  backend: "postgres",
  abilities: NO_ABILITIES,
  comparedWith: [],
  waits: false,
  async open(target): Promise<LockClient<void>> {
    const { default: pg } = await import("pg");
    const client = new pg.Client({ connectionString: requireUrl(target) });
    await client.connect();
    // Advisory locks are reentrant within a session, and a session runs one statement at a time.
    const held = new Set<string>();
    let last: Promise<unknown> = Promise.resolve();
    const run = (statement: typeof ACQUIRE | typeof RELEASE, name: string) => {
      const result = last.then(() => client.query({ ...statement, values: [name] }));
      last = result.catch(() => {});
      return result;
    };
    return {
      async acquire(name) {
        if (held.has(name)) throw new Error(`${name} is held by this session`);
        held.add(name);
        const { rows } = await run(ACQUIRE, name);
        if (rows[0]?.granted === true) return;
        held.delete(name);
        throw new Error(`${name} is already held`);
      },
      async release(name) {
        await run(RELEASE, name);
        held.delete(name);
      },
      close: () => client.end(),
    };
  },
};
