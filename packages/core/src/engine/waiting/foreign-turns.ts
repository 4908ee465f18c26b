import type { LockState } from "../../provider/provider.ts";
import type { Settings } from "../options/settings.ts";

/** Under contention, Holdfast leaves the lock free for other libraries (an offer) once per this many acquisitions. */
const TURNS_PER_OFFER = 4;
/** The total time for which an offer leaves the lock free. Common libraries retry every 10 to 300 ms. */
const OFFER_MS = 300;
/**
 * The length of an offer once another library has held the lock. It is shorter, so that a Holdfast waiter acquires the
 * lock within 200 ms of that library's release.
 */
const REPEATED_OFFER_MS = 100;
/** The pause between offers that no other library uses. By default, `redlock` gives up after about 2 s. */
const UNUSED_PAUSE_MS = 1_200;
/** An offer ends after this many turns of other processes, so that they cannot starve this one. */
const OBSERVED_TURNS_MAX = 256;
const POLL_MS_MIN = 2;
const POLL_MS_MAX = 50;
/** The polling interval, as a fraction of the time already waited. */
const POLL_FRACTION = 1 / 500;
const NAMES_MAX = 1_024;

/** This process's recent use of one name. Times are in `Elapsed` milliseconds. */
interface RecentUse {
  turnCount: number;
  releasedAtMs: number;
  nextOfferAtMs: number;
}

/**
 * Shares contended locks fairly with other libraries. Their waiters poll and leave no trace on the backend, so they get
 * a turn only if the lock stays free for a while. Their holders send no notification and may acquire the lock again one
 * round trip after releasing it, so Holdfast gets a turn only by polling quickly. Safety never depends on this class.
 */
export class ForeignTurns {
  readonly #settings: Settings;
  /** Least recently released first. */
  readonly #uses = new Map<string, RecentUse>();

  constructor(settings: Settings) {
    this.#settings = settings;
  }

  onRelease(name: string): void {
    const uses = this.#uses;
    const use = uses.get(name) ?? { turnCount: 0, releasedAtMs: 0, nextOfferAtMs: 0 };
    use.turnCount += 1;
    use.releasedAtMs = this.#settings.elapsed.nowMs();
    uses.delete(name);
    uses.set(name, use);
    if (uses.size > NAMES_MAX) uses.delete(uses.keys().next().value as string);
  }

  /** True if this process has used the lock repeatedly, and would now take it again without a break. */
  isOfferDue(name: string): boolean {
    const use = this.#uses.get(name);
    if (use === undefined || use.turnCount < TURNS_PER_OFFER) return false;
    const nowMs = this.#settings.elapsed.nowMs();
    return nowMs >= use.nextOfferAtMs && nowMs - use.releasedAtMs < OFFER_MS;
  }

  /** The delay before the next poll of a wait that began at `sinceMs`. */
  pollMs(sinceMs: number): number {
    const { elapsed, random } = this.#settings;
    const delayMs = Math.max(POLL_MS_MIN, (elapsed.nowMs() - sinceMs) * POLL_FRACTION);
    return Math.min(POLL_MS_MAX, delayMs) * (0.5 + random.fraction());
  }

  /**
   * Leaves the lock to other libraries until they have had their share of acquisitions or stop using it. Acquisitions
   * by other Holdfast processes increase that share. The offer ends early if `pause` resolves with false.
   */
  async offer(name: string, pause: (delayMs: number) => Promise<boolean>): Promise<void> {
    const { elapsed } = this.#settings;
    const use = this.#uses.get(name);
    if (use === undefined) return;
    use.turnCount = 0;
    const startedAtMs = elapsed.nowMs();
    const offer = new Offer();
    while (offer.isOpen) {
      const pausedAtMs = elapsed.nowMs();
      const state = (await pause(this.pollMs(startedAtMs))) && (await this.#inspect(name));
      if (!state) break;
      offer.observe(state, elapsed.nowMs() - pausedAtMs);
    }
    if (offer.isUnused) use.nextOfferAtMs = elapsed.nowMs() + UNUSED_PAUSE_MS;
  }

  /** Ignores errors, because the next acquire request reports them. */
  async #inspect(name: string): Promise<LockState | undefined> {
    try {
      return await this.#settings.provider.inspect?.(name);
    } catch {
      return undefined;
    }
  }
}

/** Counts the turns that one offer observes. */
class Offer {
  #holdfastCount = TURNS_PER_OFFER;
  #foreignCount = 0;
  #freeMsLeft = OFFER_MS;
  #previous: LockState | undefined;

  get isOpen(): boolean {
    if (this.#freeMsLeft <= 0 || this.#holdfastCount >= OBSERVED_TURNS_MAX) return false;
    return this.#foreignCount * TURNS_PER_OFFER < this.#holdfastCount;
  }

  /** True if the lock was free for the whole offer and no other library acquired it. */
  get isUnused(): boolean {
    return this.#foreignCount === 0 && this.#freeMsLeft <= 0;
  }

  observe(state: LockState, sincePreviousMs: number): void {
    const isSameTurn = this.#previous?.held && this.#previous.incarnation === state.incarnation;
    this.#previous = state;
    if (!state.held) this.#freeMsLeft -= sincePreviousMs;
    if (!state.held || isSameTurn) return;
    if (state.sinceMs === undefined) {
      this.#foreignCount += 1;
      this.#freeMsLeft = REPEATED_OFFER_MS;
    } else {
      this.#holdfastCount += 1;
    }
  }
}
