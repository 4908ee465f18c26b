import { setTimeout as sleepMs } from "node:timers/promises";
import type { LockClient } from "@holdfast/backends/bench/strategy";
import pTimeout from "p-timeout";
import { hostUs } from "../../harness/machine/host-clock.ts";
import { usingOf } from "../../harness/processes/using-of.ts";

/** The workload of one process: `contenders` callers repeatedly acquire the lock `name`. */
interface ContendRequest {
  readonly name: string;
  readonly contenders: number;
  /** The number of contenders that take all permits. */
  readonly writers?: number;
  /** The number of permits. Absent for an exclusive lock. */
  readonly places?: number | undefined;
  /** Whether callers other than the writers take read locks instead of permits. */
  readonly isReadWrite?: boolean;
  readonly holdMs: number;
  /** The host time at which the slice starts, identical in all processes. */
  readonly fromUs: number;
  /** The host time at which the slice ends. No requests start after it, and later grants are not counted. */
  readonly untilUs: number;
}

/** The timestamps of one lease, in host time. */
export interface LeaseTimes {
  readonly contender: number;
  /** The time of the first request. Retries after a rejection belong to the same wait. */
  readonly requestedUs: number;
  readonly grantedUs: number;
  readonly releasedUs: number;
}

export interface ContenderReply {
  readonly leases: readonly LeaseTimes[];
  /** The waits that were still pending at the end of the slice, with their duration until then. */
  readonly unfinishedWaits: readonly { readonly contender: number; readonly waitUs: number }[];
  /** Contenders that were still waiting after the drain timeout. They keep running. */
  readonly abandonedCount: number;
  /** Acquisitions while the queue drained after the slice. They are included in the server's command count. */
  readonly lateCount: number;
  readonly failureCount: number;
}

/** Ends a slice early, so that a lock without a hold time cannot exhaust memory. */
const LEASE_COUNT_MAX = 500_000;
/** How long the queue may take to drain after the slice ends. */
const DRAIN_MS_MAX = 3_000;
/** The pause after a failed acquire, which avoids a busy loop. */
const FAILURE_PAUSE_MS = 10;
/** A writer pauses between acquisitions, because readers would otherwise rarely overlap. */
const WRITER_REST_MS = 20;

/** Runs all contenders of one process and returns the timestamps of every lease. */
export async function contend(
  client: LockClient,
  request: ContendRequest,
): Promise<ContenderReply> {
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
  const leases: LeaseTimes[] = [];
  const counts = { abandonedCount: contenders, lateCount: 0, failureCount: 0 };
  /** The start time of each contender's current wait, which is kept across rejected acquires. */
  const waiting = new Map<number, number>();
  const underLock = usingOf(client);
  const takeTurn = async (contender: number, requestedUs: number): Promise<void> => {
    const isWriter = contender < writers;
    const share = places && { units: isWriter ? places : 1, atMost: places };
    const hold = async (): Promise<void> => {
      const grantedUs = hostUs();
      if (grantedUs > untilUs) counts.lateCount += 1;
      else {
        waiting.delete(contender);
        if (holdMs > 0) await sleepMs(holdMs);
        leases.push({ contender, requestedUs, grantedUs, releasedUs: hostUs() });
      }
    };
    await underLock(name, hold, share ? { share, isReadWrite } : undefined);
    if (isWriter) await sleepMs(WRITER_REST_MS);
  };
  const takeTurns = async (contender: number): Promise<void> => {
    while (leases.length < LEASE_COUNT_MAX) {
      // Read the clock once. The slice could end between two readings, which would make the wait negative.
      const nowUs = hostUs();
      if (nowUs >= untilUs) break;
      const requestedUs = waiting.get(contender) ?? nowUs;
      waiting.set(contender, requestedUs);
      try {
        await takeTurn(contender, requestedUs);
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
  const unfinishedWaits = Array.from(waiting, ([contender, requestedUs]) => {
    return { contender, waitUs: untilUs - requestedUs };
  });
  return { leases, unfinishedWaits, ...counts };
}
