import type { LockProvider } from "@holdfast/core";
import { assertRefused, type Holder, holderFromNow } from "./assert-exclusive.ts";
import type { CaseContext } from "./case-context.ts";

/** Like `context.refusal`, for a holder in a child process, whose grant the case's log lacks. */
export async function assertExcludedBy(
  context: CaseContext,
  provider: LockProvider,
  holder: Holder,
): Promise<void> {
  const request = context.request(holder.name);
  const rival = holderFromNow(request.name, request.ttlMs);
  const { granted } = await context.attempt(provider, request);
  assertRefused(granted ? rival : undefined, holder);
}
