import type { Share } from "../../provider/provider.ts";
import type { Clock, Timer } from "../../time/clock.ts";
import type { Holding } from "../lease/holding.ts";
import { isSameShare } from "../options/share-options.ts";
import type { WaitLine } from "./wait-line.ts";
import type { Waiter } from "./waiter.ts";

/** A queue counts as overloaded after this many consecutive lost turns. */
const LOST_TURNS_MIN = 2;
/** The shortest time for which a request in another mode may block the first waiter. */
const BLOCKING_MS_MIN = 1_000;

/**
 * Decides when a later waiter may be served before the first (G-07).
 *
 * In an overloaded queue, the first waiter is the closest to its timeout, and leaves before its request is granted. If
 * the next waiter has other options, the process loses its turn in the backend's queue, and then every turn after it.
 * The first waiter is overtaken at most once, so it cannot starve.
 */
export class Overtaking {
  readonly #line: WaitLine;
  readonly #clock: Clock;
  readonly #onBlockingEnd: () => void;
  #overtaken: Waiter | undefined;
  /** The waiter that was the newest when a request was last needed. */
  #requester: Waiter | undefined;
  #lostTurnCount = 0;
  #lostAtMs = 0;
  /** Twice the time between the last two lost turns. A first waiter that stays this long can use its own request. */
  #blockingMsMax = BLOCKING_MS_MIN;
  #blocked: { readonly head: Waiter; readonly timer: Timer } | undefined;

  constructor(line: WaitLine, clock: Clock, onBlockingEnd: () => void) {
    this.#line = line;
    this.#clock = clock;
    this.#onBlockingEnd = onBlockingEnd;
  }

  /** True if requests are sent for the newest waiter, which is the most likely to be present for the grant. */
  get prefersNewest(): boolean {
    const { head } = this.#line;
    if (this.#lostTurnCount < LOST_TURNS_MIN || head === undefined) return false;
    return head.isCancellable && head !== this.#overtaken;
  }

  /**
   * The waiter whose options the next request uses while {@link prefersNewest} holds. It stays the same until it leaves,
   * because a provider may keep a position between the retries of one request.
   */
  get requester(): Waiter | undefined {
    const requester = this.#requester;
    if (requester === undefined || !this.#line.has(requester)) this.#requester = this.#line.tail;
    return this.#requester;
  }

  /** Returns false if the queue was not overloaded. Otherwise, one more lost turn shows that it still is. */
  onHeadServed(): boolean {
    this.stop();
    if (this.#lostTurnCount < LOST_TURNS_MIN) return false;
    this.#lostTurnCount = LOST_TURNS_MIN - 1;
    this.#requester = undefined;
    return true;
  }

  /** Chooses the waiter for a grant that the first waiter cannot use. Without one, the turn is lost. */
  recipientOf(holding: Holding, head: Waiter): Waiter | undefined {
    if (head.kind !== "wait" || head === this.#overtaken) return undefined;
    const recipient = this.#line.find((waiter) => waiter.accepts(holding) && !waiter.isAborted);
    if (recipient === undefined) this.onTurnLost();
    else this.#overtaken = head;
    this.#requester = undefined;
    return recipient;
  }

  onTurnLost(): void {
    const nowMs = this.#clock.monotonicMs();
    this.#lostTurnCount += 1;
    this.#blockingMsMax = Math.max(BLOCKING_MS_MIN, 2 * (nowMs - this.#lostAtMs));
    this.#lostAtMs = nowMs;
  }

  /** Limits the time for which a request in this mode blocks the first waiter, whose own mode may be available. */
  limitBlocking(head: Waiter, share: Share | undefined): void {
    if (this.#blocked?.head === head || isSameShare(head.settings.share, share)) return;
    this.stop();
    const timer = this.#clock.setTimer(this.#blockingMsMax, () => {
      if (this.#line.head !== head) return;
      this.#overtaken = head;
      this.#onBlockingEnd();
    });
    this.#blocked = { head, timer };
  }

  /** Cancels the timer. */
  stop(): void {
    this.#blocked?.timer.cancel();
    this.#blocked = undefined;
  }
}
