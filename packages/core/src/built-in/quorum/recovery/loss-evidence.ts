import type { Claim } from "../../../provider/provider.ts";
import type { Random } from "../../../support/random.ts";
import { requestVote } from "../members/member-requests.ts";
import { isUnproven, newSeats, type QuorumHolding, type Seat } from "../members/quorum-holding.ts";

/**
 * Whether it counts toward a loss that this member lacks the lock. A member that never held it counts only once another
 * holder is known, whose majority it could complete. The votes for an adopted lease are unknown, so every member
 * counts.
 */
export function countsTowardLoss(holding: QuorumHolding, seat: Seat): boolean {
  const hasHeld = seat.wasGranted === true || (seat.isGranted && !isUnproven(holding, seat));
  return !holding.isWon || holding.hasOtherHolder === true || hasHeld;
}

/**
 * Sets `hasOtherHolder` if one of these members has voted for another holder since it lost the lock. A member refuses
 * to restore a token in exactly that case, whereas a restarted member abstains. Without a token to check, only an
 * abstention rules out another holder. The request has its own holder ID and is released at once, so it cannot revive
 * the lease. Never rejects.
 */
export async function checkForOtherHolder(
  holding: QuorumHolding,
  lacking: readonly Seat[],
  { request, random }: { readonly request: Claim; readonly random: Random },
): Promise<void> {
  const { name, ttlMs, share } = request;
  const check = async (lost: Seat): Promise<void> => {
    const { member, acceptedToken: restore = holding.token } = lost;
    const [seat] = newSeats([member], 0) as readonly [Seat];
    const claim = { name, holderId: random.holderId(), ttlMs, ...(share && { share }) };
    // Other readers raise the token of a read lock, so that token shows nothing.
    const hasToken = restore !== undefined && !share;
    const token = hasToken ? { restore } : {};
    const vote = { ...claim, ...token, mode: "exclusive", renewable: false } as const;
    lost.isRepairing = true;
    const answer = await requestVote(seat, member.voter, vote).catch(() => {});
    if (answer?.granted ? !hasToken : answer?.why === "held") holding.hasOtherHolder = true;
    // The next check must not mistake this request for another holder's.
    void Promise.resolve(member.leave(seat, claim, false)).then(() => {
      lost.isRepairing = false;
    });
  };
  const seats = lacking.filter((seat) => countsTowardLoss(holding, seat));
  for (const seat of seats) if (!seat.isRepairing) seat.check = check(seat);
  // A release also needs the result of a check that a renewal has started.
  await Promise.all(seats.map((seat) => seat.check));
}
