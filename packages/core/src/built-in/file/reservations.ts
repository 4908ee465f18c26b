import { writeFileSync } from "node:fs";
import type { AcquireRequest, Share } from "../../provider/provider.ts";
import type { Clock } from "../../time/clock.ts";
import { isShared } from "./admission.ts";
import { Expiry } from "./expiry.ts";
import { winsRace } from "./file-calls.ts";
import { isWaiter, waiterId } from "./lock-record.ts";
import { discardRecord } from "./record-removal.ts";
import { contentOf, type RecordStore, type StoredRecord } from "./record-store.ts";

/** How long a paused or killed waiter can delay later requests, unless it polls slowly. */
const TTL_MS = 1_000;
/** How often a waiter must retry to keep its reservation. */
const REFRESH_MS = 250;
/** Events report releases, so a long wait polls only for holders that have exited, at this fraction of its age. */
const REST_FRACTION = 1 / 10;
const REST_MS_MAX = 700;
/** A slowly polling waiter's reservation outlasts this many intervals. */
const REST_COUNT_PER_TTL = 3;

interface Reservation {
  readonly position: bigint;
  readonly file: string;
  readonly writtenAtMs: number;
  readonly unsubscribe: () => void;
}

/**
 * The waiter records that one provider has written for one lock name, one for each combination of limit and permits.
 * They keep later requests from starving a waiter. Safety does not depend on them, so they need no commit.
 */
export class Reservations {
  /** The number of open watches. Core keeps one open while a caller waits, and none for `tryAcquire`. */
  watchCount = 0;
  /** False if the system could not provide file system events, so that only polling detects a release. */
  hasEvents = false;
  readonly #startedAtMs: number;
  readonly #store: RecordStore;
  readonly #clock: Clock;
  readonly #byShare = new Map<string, Reservation>();

  constructor(store: RecordStore, clock: Clock) {
    this.#store = store;
    this.#clock = clock;
    this.#startedAtMs = clock.monotonicMs();
  }

  /** The shortest useful interval between polls. */
  get restMs(): number {
    const waitedMs = this.#clock.monotonicMs() - this.#startedAtMs;
    return this.hasEvents ? Math.floor(Math.min(REST_MS_MAX, waitedMs * REST_FRACTION)) : 0;
  }

  /** The longest interval between polls that keeps a reservation. */
  get refreshMs(): number {
    return Math.max(REFRESH_MS, this.restMs);
  }

  positionOf(share: Share | undefined): bigint | undefined {
    return this.#byShare.get(keyOf(share))?.position;
  }

  /** Creates or refreshes the reservation of a refused request. Returns false if the request needs none. */
  reserve({ share, signal }: AcquireRequest, records: readonly StoredRecord[]): boolean {
    const key = keyOf(share);
    const previous = this.#byShare.get(key);
    // A lock that is only used exclusively needs no reservations.
    if (previous === undefined && share === undefined && !records.some(isShared)) return false;
    const nowMs = this.#clock.monotonicMs();
    const isFresh = previous !== undefined && nowMs - previous.writtenAtMs < REFRESH_MS;
    if (isFresh && records.some(({ file }) => file === previous.file)) return true;

    const position = previous?.position ?? this.#lastPosition(records);
    const expiry = new Expiry(this.#clock);
    const file = this.#store.fileOf({
      holder: waiterId(share?.atMost),
      units: share?.units ?? 0,
      token: position,
      ...expiry.after(Math.max(TTL_MS, REST_COUNT_PER_TTL * this.restMs)),
    });
    winsRace(() => writeFileSync(file, contentOf({ freeOnExit: true }, expiry), { flag: "wx" }));
    previous?.unsubscribe();
    if (previous !== undefined && previous.file !== file) discardRecord(previous.file);
    const onAbort = () => this.#remove(key);
    signal?.addEventListener("abort", onAbort);
    const unsubscribe = () => signal?.removeEventListener("abort", onAbort);
    this.#byShare.set(key, { position, file, writtenAtMs: nowMs, unsubscribe });
    return true;
  }

  cancel(share: Share | undefined): void {
    this.#remove(keyOf(share));
  }

  cancelAll(): void {
    for (const key of this.#byShare.keys()) this.#remove(key);
  }

  #remove(key: string): void {
    const reservation = this.#byShare.get(key);
    if (reservation === undefined) return;
    this.#byShare.delete(key);
    reservation.unsubscribe();
    discardRecord(reservation.file);
  }

  /** Positions follow the wall clock, so a waiter whose record expired during a pause regains its position. */
  #lastPosition(records: readonly StoredRecord[]): bigint {
    const nowUs = BigInt(Math.trunc(this.#clock.wallMs() * 1_000));
    return records
      .filter(isWaiter)
      .reduce((last, { token }) => (token < last ? last : token + 1n), nowUs);
  }
}

function keyOf(share: Share | undefined): string {
  return share === undefined ? "exclusive" : `${share.units}/${share.atMost}`;
}
