import { requestVote, type Seat, wouldShorten } from "./quorum-holding.ts";
import type { Renewable } from "./renewal-round.ts";

/**
 * Restores a lease on a member that lost it, so that the lease survives another member's failure.
 * The member votes again from the next renewal. Shared leases are not restored, because there is no
 * way to tell whether a writer has used the member in the meantime.
 */
export async function repair({ request, holding }: Renewable, seat: Seat): Promise<void> {
  if (holding.isReleased || seat.isRepairing || request.share) return;
  const { name, holderId, ttlMs } = request;
  if (wouldShorten(seat, request)) return;
  const { provider } = seat.member.joined ?? seat.member;
  seat.isRepairing = true;
  try {
    await requestVote(seat, provider, {
      name,
      holderId,
      ttlMs,
      mode: "exclusive",
      renewable: !request.isFinal,
      ...(holding.token === undefined ? {} : { restore: holding.token }),
    });
  } catch {
    // The next renewal retries the repair.
  }
  seat.isRepairing = false;
  if (holding.isReleased) void seat.member.leave(seat, request, false);
}
