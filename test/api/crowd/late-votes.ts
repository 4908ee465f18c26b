import type { LockProvider } from "../../../packages/core/dist/index.js";
import type { Subject } from "../subject.ts";

type Renewal = Parameters<LockProvider["renew"]>[0][number];

/**
 * After a minimum hold or a transfer, a slow member of a quorum can keep the lock for its TTL, as
 * `docs/internals/edge-cases.md` states. This class removes the votes of those holders, and of no others.
 */
export class LateVotes {
  /** The subject, with providers that report their renewals to this object. */
  readonly subject: Subject;
  readonly #renewalsByHolder = new Map<string, Renewal>();

  constructor(subject: Subject) {
    const openProvider = async (url: string) => this.#watch(await subject.openProvider(url));
    this.subject = { ...subject, openProvider };
  }

  async remove(): Promise<void> {
    await using provider = await this.subject.openProvider(this.subject.url);
    for (const { name, holderId, ttlMs, share } of this.#renewalsByHolder.values()) {
      await provider.release({ name, holderId, ttlMs, inDoubt: true, ...(share && { share }) });
    }
  }

  #watch(provider: LockProvider): LockProvider {
    const renew = provider.renew.bind(provider);
    provider.renew = (renewals) => {
      for (const renewal of renewals) {
        if (renewal.isFinal || renewal.isAdoption)
          this.#renewalsByHolder.set(renewal.holderId, renewal);
      }
      return renew(renewals);
    };
    return provider;
  }
}
