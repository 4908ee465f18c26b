import type { ReleaseOutcome, ReleaseRequest } from "../../provider/provider.ts";
import type { QuorumHolding } from "./quorum-holding.ts";

/**
 * Releases a lock on every member that may have it. Returns `released` if a majority released it,
 * and `absent` if no majority held it. Each member's release is retried in the background until the
 * member responds or the TTL has passed.
 *
 * A normal release resolves as soon as the result is certain. An in-doubt release waits for all
 * members, because any of them could still hold the abandoned lock.
 */
export function releaseEverywhere(
  holding: QuorumHolding,
  request: ReleaseRequest,
  majority: number,
): Promise<ReleaseOutcome> {
  const { seats } = holding;
  return new Promise((resolve) => {
    let released = 0;
    let absent = 0;
    let pending = 0;
    let isOver = false;
    const end = (outcome: ReleaseOutcome): void => {
      isOver = true;
      resolve(outcome);
    };
    const decide = (): void => {
      if (isOver || (request.inDoubt && pending > 0)) return;
      if (released >= majority) end("released");
      else if (absent > seats.length - majority) end("absent");
      else if (pending === 0) end("unknown");
    };
    const count = (outcome: ReleaseOutcome): void => {
      pending -= 1;
      if (outcome === "released") released += 1;
      if (outcome === "absent") absent += 1;
      decide();
    };
    pending = seats.length;
    for (const seat of seats) {
      const leaving = seat.member.leave(seat, request, request.inDoubt);
      if (typeof leaving === "string") count(leaving);
      else void leaving.then(count);
    }
  });
}
