import type { LockProvider } from "../../../packages/core/dist/index.js";
import type { Subject } from "../subject.ts";

type Renewal = Parameters<LockProvider["renew"]>[0][number];

/**
 * Releases each lock that had a minimum hold or was adopted by several providers. A slow Redlock server can keep
 * such a lock for its TTL; see `docs/internals/edge-cases.md`.
 */
export class LateVotes {
  /** The subject, with providers that report their renewals to this object. */
  readonly subject: Subject;
  readonly #renewalsByHolder = new Map<string, Renewal>();
  readonly #adoptersByHolder = new Map<string, LockProvider>();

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
      for (const renewal of renewals) this.#record(renewal, provider);
      return renew(renewals);
    };
    return provider;
  }

  #record(renewal: Renewal, provider: LockProvider): void {
    const { holderId, isFinal, isAdoption } = renewal;
    const previousAdopter = this.#adoptersByHolder.get(holderId) ?? provider;
    if (isAdoption) this.#adoptersByHolder.set(holderId, provider);
    if (isFinal || previousAdopter !== provider) this.#renewalsByHolder.set(holderId, renewal);
  }
}
