import type { ManagedLease, OwnedGrant, OwnedLock, Ticket } from "@holdfast/core";
import { type Client, EXCLUSIVE, type Terms } from "./client.ts";
import type { EtcdRun } from "./run.ts";

const ADOPTION_COUNT_MAX = 3;
const OWNER_CALL_COUNT = 4;
/** The part of a minimum hold that must remain despite clock drift. */
const HOLD_SHARE = 0.99;

interface Held {
  readonly client: Client;
  readonly lease: ManagedLease<bigint>;
}

/** The running processes, which adopt tickets and act for owners. */
interface Processes {
  pick(): Client;
  replace(client: Client): void;
}

/** Random uses of the public API. */
export class Calls {
  readonly #run: EtcdRun;
  readonly #processes: Processes;

  constructor(run: EtcdRun, processes: Processes) {
    this.#run = run;
    this.#processes = processes;
  }

  /** Uses one lock, from its acquire to its release. */
  useLock(client: Client): Promise<void> {
    const { odds, random, scenario } = this.#run;
    const name = odds.uses("uncontended") ? client.uniqueName() : random.pick(scenario.names);
    if (random.chance(0.6) && odds.uses("owned")) return this.#owned(client, name);
    if (random.chance(0.6) && odds.uses("once")) return this.#once(client, name);
    return this.#lease(client, name);
  }

  async #lease(first: Client, name: string): Promise<void> {
    const { odds } = this.#run;
    const terms = { atMost: this.#capacityOf(name), renew: !odds.uses("unrenewed") };
    let held = await this.#acquire(first, name, terms);
    while (held !== undefined) {
      const { client, lease } = held;
      await this.#work(held, terms);
      const isTransferred = !odds.isHealing && odds.uses("transfer");
      const ticket = isTransferred && (await client.call(`detach ${name}`, () => lease.detach()));
      if (!ticket) await client.call(`release ${name}`, () => lease.release());
      held = ticket ? await this.#adopt(ticket) : undefined;
    }
  }

  /** A name is either a semaphore or a read-write lock, so that its shared holders agree on the capacity. */
  #capacityOf(name: string): number {
    const { odds, scenario } = this.#run;
    if (name === "a" && scenario.calls.includes("semaphore")) return odds.uses("semaphore") ? 2 : 1;
    return odds.uses("shared") ? Number.POSITIVE_INFINITY : 1;
  }

  async #acquire(
    client: Client,
    name: string,
    { atMost, renew }: Terms,
  ): Promise<Held | undefined> {
    const { odds, scenario } = this.#run;
    const controller = odds.uses("abort") ? new AbortController() : undefined;
    if (controller) void client.idle().then(() => controller.abort());
    const share = Number.isFinite(atMost) ? { atMost } : { shared: true };
    const options = { ...(atMost > 1 && share), renew, signal: controller?.signal };
    const waitMs = 3 * scenario.ttlMs;
    const lease = odds.uses("try")
      ? await client.call(`tryAcquire ${name}`, () => client.locks.tryAcquire(name, options))
      : await client.call(`acquire ${name}`, () =>
          client.locks.acquire(name, { ...options, waitMs }),
        );
    return lease && { client, lease };
  }

  /** Offers the ticket to one process after another, as a job queue does. */
  async #adopt(ticket: Ticket): Promise<Held | undefined> {
    const { odds, random, scenario } = this.#run;
    for (let count = 0; count < ADOPTION_COUNT_MAX; count += 1) {
      const client = this.#processes.pick();
      await client.sleep(random.between(0, random.pick([5, 5, scenario.ttlMs])));
      if (random.chance(0.2) && odds.uses("close")) this.#processes.replace(client);
      const lease = await client.call(`adopt ${ticket.name}`, () => client.locks.adopt(ticket));
      if (lease !== undefined) return { client, lease };
    }
    return undefined;
  }

  /** Holds a lease for some steps. The last renewal is often still in flight at the end. */
  async #work(held: Held, terms: Terms): Promise<void> {
    const { random } = this.#run;
    const { client, lease } = held;
    client.track(lease, terms);
    for (let left = random.pick([1, 2, 3, 4, 6]); left > 0 && lease.validForMs > 0; left -= 1) {
      const renewal = this.#renew(held);
      const isAwaited = random.chance(left === 1 ? 0.5 : 0.9);
      const isUnconfirmed = renewal !== undefined && (!isAwaited || (await renewal) === undefined);
      if (!isUnconfirmed || random.chance(0.3)) await client.idle();
    }
  }

  #renew({ client, lease }: Held): Promise<number | undefined> | undefined {
    const { odds, random, scenario } = this.#run;
    if (odds.uses("extend")) {
      const ttlMs = Math.round(scenario.ttlMs * random.pick([1.3, 2, 2, 2.5, 4]));
      return client.call(`extend ${lease.name} to ${ttlMs}`, () => lease.extend(ttlMs));
    }
    return odds.uses("renew") ? client.call(`renew ${lease.name}`, () => lease.renew()) : undefined;
  }

  async #once(client: Client, name: string): Promise<void> {
    const { checker, random, scenario } = this.#run;
    const { host, locks } = client;
    const everyMs = scenario.ttlMs * random.pick([1, 4, 6]);
    const terms = { ...EXCLUSIVE, owner: client.uniqueName() };
    const job = async (lease: ManagedLease<bigint>) => {
      const endMs = host.clock.monotonicMs() + everyMs * HOLD_SHARE;
      await this.#work({ client, lease }, terms);
      return { lease, endMs };
    };
    const result = await client.call(`once ${name}`, () => locks.once(name, job, { everyMs }));
    if (!result?.ran || client.isClosed) return;
    const { lease, endMs } = result.value;
    // A repeated release returns the first outcome, which shows whether the hold was stored.
    if ((await client.call(`release ${name}`, () => lease.release())) !== "released") return;
    const validForMs = (): number => endMs - host.clock.monotonicMs();
    checker.add({ ...terms, name, host, token: lease.fencingToken, validForMs });
  }

  /** Acquires an owned lock, and extends it from several processes at once. */
  async #owned(first: Client, name: string): Promise<void> {
    const { checker, random, scenario } = this.#run;
    const owner = first.uniqueName();
    let isReleased = false;
    const request = async (
      send: (lock: OwnedLock<bigint>, ttlMs: number) => Promise<OwnedGrant<bigint> | undefined>,
    ): Promise<boolean> => {
      const client = this.#processes.pick();
      const ttlMs = scenario.ttlMs * random.pick([1, 1, 3]);
      await client.idle();
      const grant = await client.call(`owned ${name} as ${owner}`, () =>
        send(client.locks.owned(name, owner), ttlMs),
      );
      if (grant === undefined) return false;
      const validForMs = (): number => (isReleased ? 0 : grant.validForMs);
      checker.add({
        name,
        host: client.host,
        token: grant.fencingToken,
        atMost: 1,
        owner,
        validForMs,
      });
      return true;
    };
    if (await request((lock, ttlMs) => lock.acquire({ ttlMs, waitMs: scenario.ttlMs }))) {
      const extend = (): Promise<boolean> =>
        request((lock, ttlMs) =>
          random.chance(0.5) ? lock.extend(ttlMs) : lock.tryAcquire({ ttlMs }),
        );
      await Promise.all(Array.from({ length: OWNER_CALL_COUNT }, extend));
    }
    await first.idle();
    isReleased = true;
    await first.call(`release ${name} as ${owner}`, () => first.locks.owned(name, owner).release());
  }
}
