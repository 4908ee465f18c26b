import type { Clock } from "@holdfast/core";
import { StatementFault } from "../driver/session.ts";
import type { Wanted } from "../locks/held-lock.ts";
import { turnKey } from "../protocol/holder-query.ts";
import type { PostgresResult, PostgresStatement } from "../protocol/statement.ts";
import {
  awaitLock,
  awaitTicket,
  type Holders,
  holdersOf,
  previousOf,
  readHolders,
  returnTicket,
  takeTicket,
  ticketBefore,
  wasFree,
  wasUnclaimed,
} from "../protocol/ticket-sql.ts";
import type { Turn, WaiterSession } from "./waiter-session.ts";

/** Short enough not to delay an index build by a second, and long enough for fewer than two requests per second. */
const SLICE_MS = 750;
/** Longer, because the first waiter of a semaphore ends each slice early. */
const ENTER_SLICE_MS = 900;
/** A single probe can fall into the moment of a hand-off. */
const UNCLAIMED_COUNT_MAX = 2;
/** A younger wait is probably about to end, so it is not worth a scan of `pg_locks`. */
const FIRST_SAMPLE_MS = 400;
/** How long the holders must stay the same before a wait is first parked. */
const QUIET_MS = 2_400;

interface ParkedWait {
  readonly waiter: WaiterSession;
  /** Whether the callers have given up, or other requests need the session. */
  shouldLeave(): boolean;
  /** Requests the lock for one slice. */
  turn(sliceMs: number): Promise<Turn>;
}

/**
 * Lets a long wait do without a second connection. A statement in the server's queue holds back concurrent index
 * builds, so another session must watch for them. A parked wait runs only short statements instead. These cannot keep
 * a position in the queue, so parked waits take tickets: each waits for the previous ticket, and the first for the lock.
 *
 * Requests in the server's queue overtake parked waits. A wait is therefore parked only while the holders stay the
 * same, and the first ticket returns to the queue when they change. It then stays there twice as long as before, so it
 * cannot starve.
 */
export class Parking {
  /** `due` until the statement in the server's queue has been cancelled. `entering` while requesting the lock. */
  state: "queued" | "due" | "parked" | "entering" = "queued";
  readonly #wanted: Wanted;
  readonly #clock: Clock;
  readonly #startedAtMs: number;
  #quietMs = QUIET_MS;
  #sampleAtMs: number;
  #sampled: Holders | undefined;

  constructor(wanted: Wanted, clock: Clock) {
    this.#wanted = wanted;
    this.#clock = clock;
    this.#startedAtMs = clock.monotonicMs();
    this.#sampleAtMs = this.#startedAtMs + FIRST_SAMPLE_MS;
  }

  get isParked(): boolean {
    return this.state === "parked" || this.state === "entering";
  }

  /** Reads the holders if it is time to, and makes the wait due if they have not changed. */
  async sample(query: (statement: PostgresStatement) => Promise<PostgresResult>): Promise<void> {
    const nowMs = this.#clock.monotonicMs();
    if (this.state !== "queued" || nowMs < this.#sampleAtMs) return;
    this.#sampleAtMs = nowMs + this.#quietMs;
    const holders = holdersOf(await query(readHolders(this.#wanted.key)));
    if (this.#isQuiet(this.#sampled, holders)) this.state = "due";
    this.#sampled = holders;
  }

  /**
   * Parks the wait until it is granted or must return to the server's queue. Unless it is granted, the session holds
   * no locks afterwards. Rejects with a `StatementFault` if the session ends.
   */
  async run(wait: ParkedWait): Promise<Turn> {
    try {
      const turn = await this.#untilGranted(wait);
      if (turn !== undefined) return turn;
    } catch (error) {
      // Parking is optional, so a rejected statement only returns the wait to the queue.
      if (!(error instanceof StatementFault && error.fault.isAnswer)) throw error;
    } finally {
      this.state = "queued";
      this.#quietMs *= 2;
      this.#sampled = undefined;
    }
    await wait.waiter.clean();
    return { status: "not-granted", isNext: false };
  }

  /** Resolves undefined if the wait must return to the server's queue. */
  async #untilGranted(wait: ParkedWait): Promise<Turn | undefined> {
    const { waiter } = wait;
    const { key, permits } = this.#wanted;
    while (!wait.shouldLeave()) {
      this.state = "parked";
      // The previous slice may have kept a semaphore's turn.
      await waiter.clean();
      const waitedMs = this.#clock.monotonicMs() - this.#startedAtMs;
      const ticket = firstValue(await waiter.runShort(takeTicket(key, waitedMs)));
      if (ticket === undefined) break;
      const before = await this.#untilNext(wait, ticket);
      const granted = await this.#enter(wait, ticket);
      if (granted !== undefined) return granted;
      if (permits === undefined || !this.#isQuiet(before, await this.#holders(wait))) break;
    }
    return undefined;
  }

  /** Requests the lock until a slice times out, which also returns the ticket. */
  async #enter(wait: ParkedWait, ticket: string): Promise<Turn | undefined> {
    this.state = "entering";
    while (!wait.shouldLeave()) {
      const turn = await wait.turn(ENTER_SLICE_MS);
      if (turn.status === "granted") {
        await wait.waiter.runShort(returnTicket(this.#wanted.key, ticket));
        return turn;
      }
      if (!turn.isNext) break;
    }
    return undefined;
  }

  /**
   * Also ends if the earlier tickets leave the lock or the semaphore's turn unused, as a paused process does. It then
   * resolves with the ticket that it has passed.
   */
  async #untilFirst(
    { waiter, shouldLeave }: ParkedWait,
    ticket: string,
  ): Promise<string | undefined> {
    const { key, permits } = this.#wanted;
    const probed = permits === undefined ? [key] : [key, turnKey(key)];
    let previous = firstValue(await waiter.runShort(ticketBefore(key, ticket)));
    let unclaimedCount = 0;
    while (previous !== undefined && unclaimedCount < UNCLAIMED_COUNT_MAX && !shouldLeave()) {
      const result = await waiter.runShort(awaitTicket(previous, probed, SLICE_MS));
      const isReturned = wasFree(result);
      unclaimedCount = !isReturned && wasUnclaimed(result) ? unclaimedCount + 1 : 0;
      if (isReturned) previous = firstValue(await waiter.runShort(ticketBefore(key, ticket)));
    }
    return previous;
  }

  /**
   * Waits until this ticket is the first and the holders change, and resolves with the earlier holders. The first waiter
   * of a semaphore waits here only for writers. It then keeps its position between slices.
   */
  async #untilNext(wait: ParkedWait, ticket: string): Promise<Holders> {
    const passed = await this.#untilFirst(wait, ticket);
    const before = await this.#holders(wait);
    const slice = awaitLock(this.#wanted, ticket, SLICE_MS);
    for (let holders = before; this.#isQuiet(before, holders) && !wait.shouldLeave();) {
      const result = await wait.waiter.runShort(slice);
      // An older wait can be parked after this one.
      if ((previousOf(result) ?? passed) !== passed) return await this.#untilNext(wait, ticket);
      if (wasFree(result)) break;
      holders = holdersOf(result);
    }
    return before;
  }

  async #holders({ waiter }: ParkedWait): Promise<Holders> {
    return holdersOf(await waiter.runShort(readHolders(this.#wanted.key)));
  }

  /** A writer never parks behind shared holders, because only its position in the queue keeps new ones out. */
  #isQuiet(before: Holders | undefined, now: Holders): boolean {
    return before?.pids === now.pids && !(now.areShared && this.#wanted.way === "alone");
  }
}

function firstValue({ rows }: PostgresResult): string | undefined {
  const value = rows[0]?.[0];
  return typeof value === "string" ? value : undefined;
}
