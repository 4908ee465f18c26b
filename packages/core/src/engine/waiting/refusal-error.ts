import { LockError } from "../../api/lock-error.ts";
import type { Vote } from "../../provider/membership.ts";
import type { Refusal } from "../../provider/provider.ts";

const ABSTAINING_REASON = "the server restarted recently and does not grant locks yet; retry later";

/** The transient error for a refusal that does not show a holder. */
export function refusalError(lockName: string, { why, votes, outcome }: Refusal): LockError {
  const code = why === "no-quorum" ? "NO_QUORUM" : "BACKEND_UNAVAILABLE";
  const reason = why === "no-quorum" ? noQuorumReason(votes) : ABSTAINING_REASON;
  const message = `lock ${JSON.stringify(lockName)} was not acquired: ${reason}`;
  return new LockError(code, message, { lockName, votes, outcome });
}

/** Lists the members that did not grant the lock, grouped by reason. */
function noQuorumReason(votes: readonly Vote[] = []): string {
  const byReason = new Map<string, string[]>();
  for (const { member, answer, why = answer } of votes) {
    if (answer !== "granted") byReason.set(why, [...(byReason.get(why) ?? []), member]);
  }
  const missing = [...byReason].map(([why, members]) => `${members.join(", ")}: ${why}`);
  return missing.length === 0 ? "no quorum" : `no quorum (${missing.join("; ")})`;
}
