import type { Lease, LeaseSet, LockManager } from "../../../packages/core/dist/index.js";
import type { Api, Subject } from "../subject.ts";
import { MINIMUM_HOLD_MS } from "./rules.ts";
import type { Call } from "./state.ts";

/** A failed job must not block its period. This period is longer than any program waits. */
const FAILING_JOB_PERIOD_MS = 50_000;

type Work = (held: Lease | LeaseSet) => Promise<string>;

/** Makes the API call that `call` describes. Resolves with the value of `work`, or with "refused". */
export async function invoke(
  { api, hasMethods }: Subject,
  call: Call,
  work: Work,
): Promise<string> {
  const {
    request,
    names,
    client: { locks },
  } = call;
  const composed = hasMethods ? locks : functionsOn(api, locks);
  const [name = ""] = names;
  const common = { ...request.mode, ...(request.hasSignal && { signal: call.controller.signal }) };
  const attempt = { ...common, ...(request.hasMinimumHold && { minHoldMs: MINIMUM_HOLD_MS }) };
  const waiting = { ...attempt, ...(request.waitMs !== undefined && { waitMs: request.waitMs }) };
  const reentrant = request.reentrant && { reentrant: true };
  switch (request.method) {
    case "using":
      return await locks.using(name, work, { ...waiting, ...reentrant });
    case "tryUsing": {
      const result = await locks.tryUsing(name, work, { ...attempt, ...reentrant });
      return result.ran ? result.value : "refused";
    }
    case "usingAll":
      return await composed.usingAll(names, work, { ...waiting, ...reentrant });
    case "lead":
      return await composed.lead(name, work, { ...waiting, ...reentrant });
    case "once": {
      const everyMs = request.fails ? FAILING_JOB_PERIOD_MS : MINIMUM_HOLD_MS;
      const result = await composed.once(name, work, { ...common, ...reentrant, everyMs });
      return result.ran ? result.value : "refused";
    }
    case "acquire":
      return await releaseAfter(await locks.acquire(name, waiting), work);
    case "acquireAll":
      return await releaseAfter(await composed.acquireAll(names, waiting), work);
    case "tryAcquire": {
      const lease = await locks.tryAcquire(name, attempt);
      return lease === undefined ? "refused" : await releaseAfter(lease, work);
    }
    case "within": {
      const lease = await locks.acquire(name, waiting);
      return await releaseAfter(lease, () => api.within(lease, work));
    }
  }
}

/** The released versions have these methods only as functions. */
function functionsOn(api: Api, locks: LockManager) {
  const bound = {
    usingAll: api.usingAll.bind(undefined, locks),
    acquireAll: api.acquireAll.bind(undefined, locks),
    once: api.once.bind(undefined, locks),
    lead: api.lead.bind(undefined, locks),
  };
  return bound as Pick<LockManager, keyof typeof bound>;
}

async function releaseAfter(held: Lease | LeaseSet, work: Work): Promise<string> {
  try {
    return await work(held);
  } finally {
    await held.release();
  }
}
