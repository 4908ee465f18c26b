import type { Clock } from "@holdfast/core";
import { sleep } from "@holdfast/core/provider";
import type { SessionFacts } from "../driver/session-setup.ts";
import { terminate } from "../protocol/sql.ts";
import type { LockSession } from "./lock-session.ts";

interface OrphansHost {
  readonly clock: Clock;
  /** Behind a pooler, the server process may already serve another client and must not be terminated. */
  readonly isPooled: boolean;
  control(): Promise<LockSession>;
}

const RETRY_MS_MIN = 20;
const RETRY_MS_MAX = 1_000;
/** The maximum number of sessions tracked. Any others are left to the server's idle timeout. */
const ORPHAN_COUNT_MAX = 128;

/**
 * Tracks sessions whose connection broke without a message from the server. The server may keep them and
 * their locks until the idle timeout, so they are terminated from another connection.
 */
export class OrphanedSessions {
  readonly #host: OrphansHost;
  readonly #untilMs = new Map<SessionFacts, number>();
  readonly #waiting: (() => void)[] = [];
  #isClosed = false;

  constructor(host: OrphansHost) {
    this.#host = host;
  }

  get isEmpty(): boolean {
    return this.#untilMs.size === 0;
  }

  /** Resolves when no orphaned session remains. */
  gone(): Promise<void> {
    if (this.isEmpty) return Promise.resolve();
    return new Promise((resolve) => this.#waiting.push(resolve));
  }

  /** Tracks a session for at most `validMs`, after which the server ends it. */
  add(facts: SessionFacts, validMs: number): void {
    if (this.#isClosed || this.#untilMs.size >= ORPHAN_COUNT_MAX) return;
    this.#untilMs.set(facts, this.#host.clock.monotonicMs() + validMs);
    void this.#end(facts);
  }

  close(): void {
    this.#isClosed = true;
    this.#untilMs.clear();
    this.#notify();
  }

  async #end(facts: SessionFacts): Promise<void> {
    const { clock } = this.#host;
    for (let delayMs = RETRY_MS_MIN; this.#untilMs.has(facts);) {
      const isOver = clock.monotonicMs() >= (this.#untilMs.get(facts) ?? 0);
      if (isOver || (await this.#isGone(facts))) break;
      await sleep(clock, delayMs, { ref: false });
      delayMs = Math.min(1.5 * delayMs, RETRY_MS_MAX);
    }
    this.#untilMs.delete(facts);
    this.#notify();
  }

  /** Terminates the session if it exists. Resolves true only if the server confirms that it was already gone. */
  async #isGone(facts: SessionFacts): Promise<boolean> {
    if (this.#host.isPooled) return false;
    try {
      const control = await this.#host.control();
      const { result } = await control.query(terminate(facts));
      return result.rows.length === 0;
    } catch {
      return false;
    }
  }

  #notify(): void {
    if (this.isEmpty) for (const resolve of this.#waiting.splice(0)) resolve();
  }
}
