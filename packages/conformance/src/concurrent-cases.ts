import { CaseContext } from "./case-context.ts";
import { type ConformanceCase, skipReason } from "./conformance-case.ts";
import type { Facts } from "./facts.ts";
import type { Harness } from "./harness.ts";
import { assertNoLeftovers, storedData } from "./leftovers.ts";

/** Concurrent cases delay each other's renewals, and lose no time by waiting for a longer TTL. */
const TTL_MS_MIN = 2_000;

/** Whether a case can share the backend and the process with other cases. A harness fault would affect them all. */
export function canRunConcurrently(each: ConformanceCase, facts: Facts): boolean {
  return !each.runsAlone && skipReason(each, { ...facts, faults: new Set() }) === undefined;
}

/** The cases that run at the same time on one backend. */
export class ConcurrentCases {
  readonly #facts: Facts;
  readonly #harness: Harness;
  readonly #waiting: (() => void)[] = [];
  /** A case that failed has not released its locks, which is no fault of the provider. */
  readonly #failed: ConcurrentContext[] = [];
  #freeCount: number;
  #before: Promise<readonly string[]> | undefined;

  constructor(facts: Facts, harness: Harness, concurrency: number) {
    this.#facts = facts;
    this.#harness = harness;
    this.#freeCount = concurrency;
  }

  /** Calls `run` with a new context once fewer than `concurrency` cases are running. */
  async admit(run: (context: CaseContext) => Promise<void>): Promise<void> {
    this.#before ??= storedData(this.#harness);
    await this.#before;
    if (this.#freeCount > 0) this.#freeCount -= 1;
    else await new Promise<void>((resolve) => void this.#waiting.push(resolve));
    const context = new ConcurrentContext(this.#facts, this.#harness);
    try {
      await run(context);
    } catch (error) {
      this.#failed.push(context);
      throw error;
    } finally {
      const next = this.#waiting.shift();
      if (next === undefined) this.#freeCount += 1;
      else next();
    }
  }

  /** Checks the lock data that no case could recognize as its own, such as hashed names. */
  async finish(): Promise<void> {
    const before = new Set(await (this.#before ?? storedData(this.#harness)));
    await assertNoLeftovers(
      this.#harness,
      (entry) => !before.has(entry) && !this.#failed.some((context) => context.owns(entry)),
    );
  }
}

class ConcurrentContext extends CaseContext {
  /** The random part of each name, which survives the escaping of its other characters. */
  readonly #ids: string[] = [];

  override name(suffix?: string): string {
    const name = super.name(suffix);
    this.#ids.push(name.split("/")[1] as string);
    return name;
  }

  override ttl(ttlMs: number): number {
    return super.ttl(Math.max(ttlMs, TTL_MS_MIN));
  }

  owns(entry: string): boolean {
    return this.#ids.some((id) => entry.includes(id));
  }

  protected override async ownData(): Promise<(entry: string) => boolean> {
    return (entry) => this.owns(entry);
  }
}
