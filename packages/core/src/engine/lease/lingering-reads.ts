import type { ReleaseOutcome } from "../../provider/provider.ts";
import type { Timer } from "../../time/clock.ts";
import { atEndOfIteration } from "../../time/event-loop.ts";
import type { Settings } from "../options/settings.ts";
import { unitsOf } from "../options/share-options.ts";
import type { Holding } from "./holding.ts";

/** Lingering starts after this many readers have arrived during or just after a release. */
const ARRIVALS_MIN = 32;
/** A reader that arrives within this time of a release's response could have used a lingering lock. */
const JUST_AFTER_MS = 1;
/** Limits the delay if the backend is slow. */
const LINGER_MS_MAX = 20;

interface LingeringOwner {
  handOff(holding: Holding, localIndex: number): boolean;
  release(holding: Holding): Promise<ReleaseOutcome>;
}

interface Lingering {
  readonly holding: Holding;
  /** The local index of the next lease. */
  readonly localIndex: number;
  readonly resolve: (outcome: ReleaseOutcome | Promise<ReleaseOutcome>) => void;
}

/**
 * Keeps the released read locks of a busy name available for a local hand-off. Readers do not wait for each other, so
 * a released read lock rarely finds a waiter, even if the next reader is only microseconds away.
 *
 * A lock lingers only while another release of the name is in flight, and `release()` stays pending until the lock has
 * been handed off or released on the backend. Each release in flight also leaves one reader without a hand-off. That
 * reader's request detects a writer in another process, which stops further hand-offs.
 */
export class LingeringReads {
  readonly #owner: LingeringOwner;
  readonly #settings: Pick<Settings, "clock" | "elapsed">;
  readonly #lingering: Lingering[] = [];
  /** Defined from the first lingering lock until `releaseAll`. */
  #timer: Timer | undefined;
  #isEnding = false;
  #hasHandedOff = false;
  #respondedAtMs = Number.NEGATIVE_INFINITY;
  #arrivalCount = 0;
  /** Doubles whenever locks linger in vain, which costs their callers up to one round trip. */
  #arrivalsNeeded = ARRIVALS_MIN;

  constructor(owner: LingeringOwner, settings: Pick<Settings, "clock" | "elapsed">) {
    this.#owner = owner;
    this.#settings = settings;
  }

  get units(): number {
    let units = 0;
    for (const { holding } of this.#lingering) if (!holding.ended) units += unitsOf(holding.share);
    return units;
  }

  get isWorthwhile(): boolean {
    return this.#arrivalCount >= this.#arrivalsNeeded;
  }

  /** Resolves when the lock has been handed off or released. */
  add(holding: Holding, localIndex: number): Promise<ReleaseOutcome> {
    this.#timer ??= this.#settings.clock.setTimer(LINGER_MS_MAX, () => this.releaseAll());
    return new Promise((resolve) => this.#lingering.push({ holding, localIndex, resolve }));
  }

  /** Hands a lock to a reader that has just joined the queue. Locks that the reader cannot use are released. */
  onReader(isReleaseInFlight: boolean): void {
    const sinceResponseMs = this.#settings.elapsed.nowMs() - this.#respondedAtMs;
    if (isReleaseInFlight || sinceResponseMs < JUST_AFTER_MS) this.#arrivalCount += 1;
    for (let next = this.#lingering.shift(); next; next = this.#lingering.shift()) {
      if (!next.holding.ended && this.#owner.handOff(next.holding, next.localIndex)) {
        this.#hasHandedOff = true;
        next.resolve("released");
        return;
      }
      this.#release(next);
    }
  }

  /** Releases the lingering locks at the end of this event loop iteration, so that a reader can still reuse one. */
  onReleaseResponse(): void {
    this.#respondedAtMs = this.#settings.elapsed.nowMs();
    if (this.#timer === undefined || this.#isEnding) return;
    this.#isEnding = true;
    atEndOfIteration(this.#settings.clock, () => {
      this.#isEnding = false;
      this.releaseAll();
    });
  }

  releaseAll(): void {
    if (this.#timer === undefined) return;
    this.#timer.cancel();
    this.#timer = undefined;
    if (this.#hasHandedOff) {
      this.#arrivalsNeeded = ARRIVALS_MIN;
    } else {
      this.#arrivalCount = 0;
      this.#arrivalsNeeded *= 2;
    }
    this.#hasHandedOff = false;
    for (const next of this.#lingering.splice(0)) this.#release(next);
  }

  #release({ holding, resolve }: Lingering): void {
    resolve(holding.ended ? "absent" : this.#owner.release(holding));
  }
}
