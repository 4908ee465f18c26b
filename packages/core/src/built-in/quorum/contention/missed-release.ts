import type { Claim } from "../../../provider/provider.ts";
import type { QuorumMember } from "../members/quorum-member.ts";

/**
 * Resolves with true once a majority may grant the lock, as it does if only the lead missed a release. Inspects the
 * members instead of requesting their votes, because a vote would occupy a member that a live holder must repair.
 * Never rejects.
 */
export function mayMajorityGrant(
  claim: Claim,
  members: readonly QuorumMember[],
  majority: number,
): Promise<boolean> {
  let count = 0;
  return new Promise((resolve) => {
    const inspections = members.map(async (member) => {
      if (await mayGrant(claim, member)) count += 1;
      if (count >= majority) resolve(true);
    });
    void Promise.allSettled(inspections).then(() => resolve(false));
  });
}

async function mayGrant(
  { name, share }: Claim,
  { provider, isSilent }: QuorumMember,
): Promise<boolean> {
  if (isSilent) return false;
  // On other backends than Redis, an inspection can cost far more than a vote: PostgreSQL reads all of its locks.
  if (provider.turns === undefined || provider.inspect === undefined) return true;
  const { held, units } = await provider.inspect(name);
  return !held || Boolean(share && units);
}
