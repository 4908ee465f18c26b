import { setTimeout as sleepMs } from "node:timers/promises";
import type { LockClient } from "@holdfast/backends/bench/strategy";
import pTimeout from "p-timeout";
import { hostUs } from "../../host-clock.ts";

/** So many callers of each process that all want the one lock `name`, again and again. */
interface Wish {
  readonly name: string;
  readonly contenders: number;
  /** How many of them want all places. */
  readonly writers?: number;
  /** How many may have the lock at once; absent for a lock that one has alone. */
  readonly places?: number | undefined;
  /** Whether callers other than the writers take read locks instead of permits. */
  readonly isReadWrite?: boolean;
  readonly holdMs: number;
  /** Host time when to begin, the same in every process of the slice. */
  readonly fromUs: number;
  /** Host time of the end: nobody asks any more, and what is granted later does not count. */
  readonly untilUs: number;
}

/** One lease as its holder saw it, in host time. */
export interface Tenure {
  readonly contender: number;
  /** When it asked first: an acquire that rejected and was called again is one wait. */
  readonly askedUs: number;
  readonly grantedUs: number;
  readonly releasedUs: number;
}

export interface ContenderReply {
  readonly tenures: readonly Tenure[];
  /** For each wait without a grant in the slice, how long it had lasted until the end of that. */
  readonly unfinishedWaits: readonly { readonly contender: number; readonly waitUs: number }[];
  /** Contenders that still waited when the time for that was over too; they have not been stopped. */
  readonly abandonedCount: number;
  /** Acquisitions after the end of the slice, while the queue emptied; the server saw them too. */
  readonly lateCount: number;
  readonly failureCount: number;
}

/** Stops a slice early rather than let a lock without hold time fill the memory. */
const TENURE_COUNT_MAX = 500_000;
/** How long the queue may take to empty after the end of the slice. */
const DRAIN_MS_MAX = 3_000;
/** Pause after an acquire that failed, so that a fault does not become a busy loop. */
const FAILURE_PAUSE_MS = 10;
/** Of a writer between two turns, or readers would seldom come together. */
const WRITER_REST_MS = 20;

/** Lets all contenders of one process loose on the lock and reports every lease they had. */
export async function contend(client: LockClient, request: Wish): Promise<ContenderReply> {
  const {
    name,
    contenders,
    writers = 0,
    places,
    isReadWrite = false,
    holdMs,
    fromUs,
    untilUs,
  } = request;
  const tenures: Tenure[] = [];
  const counts = { abandonedCount: contenders, lateCount: 0, failureCount: 0 };
  /** Who waits, and since when; through acquires that rejected, too. */
  const waiting = new Map<number, number>();
  const takeTurn = async (contender: number, askedUs: number): Promise<void> => {
    const isWriter = contender < writers;
    const share = places && { units: isWriter ? places : 1, atMost: places };
    const holding = await client.acquire(name, share ? { share, isReadWrite } : undefined);
    const grantedUs = hostUs();
    if (grantedUs > untilUs) counts.lateCount += 1;
    else {
      waiting.delete(contender);
      if (holdMs > 0) await sleepMs(holdMs);
      tenures.push({ contender, askedUs, grantedUs, releasedUs: hostUs() });
    }
    await client.release(name, holding);
    if (isWriter) await sleepMs(WRITER_REST_MS);
  };
  const takeTurns = async (contender: number): Promise<void> => {
    while (tenures.length < TENURE_COUNT_MAX) {
      // One reading decides and is noted: between two, the slice may end and the wait be negative.
      const nowUs = hostUs();
      if (nowUs >= untilUs) break;
      const askedUs = waiting.get(contender) ?? nowUs;
      waiting.set(contender, askedUs);
      try {
        await takeTurn(contender, askedUs);
      } catch {
        counts.failureCount += 1;
        await sleepMs(FAILURE_PAUSE_MS);
      }
    }
    counts.abandonedCount -= 1;
  };
  await sleepMs(Math.max(0, (fromUs - hostUs()) / 1000));
  await pTimeout(Promise.all(Array.from({ length: contenders }, (_, index) => takeTurns(index))), {
    milliseconds: (untilUs - hostUs()) / 1000 + DRAIN_MS_MAX,
    fallback: () => [],
  });
  const unfinishedWaits = Array.from(waiting, ([contender, askedUs]) => {
    return { contender, waitUs: untilUs - askedUs };
  });
  return { tenures, unfinishedWaits, ...counts };
}
