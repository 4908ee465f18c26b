import { type Lease, LockClient } from "../world/lock-client.ts";
import type { LockRequest, LockServer } from "../world/lock-server.ts";
import {
  type BrokenProvider,
  LONG_TTL_MS,
  oneClient,
  oneServer,
  times,
} from "./broken-provider.ts";

class ChecksThenDeletes extends LockClient {
  override async release(lease: Lease): Promise<void> {
    lease.state = "released";
    this.journal.note(lease, "release invoke");
    const [member] = this.members as readonly [LockServer];
    const request = this.request(lease.name, lease.hold, lease.holder);
    const holder = await this.sendTo(member, () => member.locks.get(lease.name)?.holder ?? "");
    if (holder !== lease.holder) {
      this.journal.note(lease, holder === undefined ? "release unknown" : "release fail");
      return;
    }
    // Deletes the current holder's lock, which may have changed since the check.
    const wasThere = await this.sendTo(member, () => {
      const present = member.locks.get(lease.name)?.holder ?? request.holder;
      return member.release({ ...request, holder: present });
    });
    this.journal.note(lease, wasThere === undefined ? "release unknown" : "release ok");
  }
}

class TrustsTheWallClock extends LockClient {
  protected override nowMs(): number {
    return this.process.wallMs();
  }
}

class CountsFromTheReply extends LockClient {
  protected override deadlineOf(): number {
    return super.deadlineOf(this.nowMs());
  }
}

class AllowsNoDrift extends LockClient {
  protected override deadlineOf(sentMs: number): number {
    return sentMs + this.ttlMs;
  }
}

class NotifiesTooLate extends LockClient {
  protected override watch(lease: Lease): void {
    // Waits an extra TTL for a renewal to succeed.
    this.process.after(lease.deadlineMs + this.ttlMs - this.nowMs(), () => this.look(lease));
  }
}

/** Has no deadline, and keeps its lease until a renewal is refused. */
export class HasNoDeadline extends LockClient {
  protected override watch(): void {
    // The defect: no deadline timer is started.
  }

  protected override async renewal(lease: Lease): Promise<void> {
    if (lease.state !== "held") return;
    if ((await this.renew(lease)) === "refused") this.lose(lease);
    this.process.after(this.ttlMs / 3, () => void this.renewal(lease));
  }
}

class DropsSilently extends LockClient {
  override lose(lease: Lease): void {
    lease.state = "lost";
  }
}

class RenewsAfterLoss extends LockClient {
  protected override async renewal(lease: Lease): Promise<void> {
    if (lease.state === "released") return;
    await this.renew(lease);
    this.process.after(this.ttlMs / 3, () => void this.renewal(lease));
  }
}

class ReacquiresOnRenewal extends HasNoDeadline {
  protected override renewAt(member: LockServer, request: LockRequest, token: bigint): boolean {
    return member.renew(request, token) || member.acquire({ ...request, joins: false }).granted;
  }
}

class LeavesWhatTimedOut extends LockClient {
  protected override releaseVotes(): void {
    // The defect: an attempt with an unknown outcome is not released.
  }
}

class IncrementsBefore extends LockClient {
  readonly #tokens = new Map<string, bigint>();

  protected override async attempt(request: LockRequest): Promise<Lease | undefined> {
    const [member] = this.members as readonly [LockServer];
    if (!this.#tokens.has(request.waiter)) {
      const token = await this.sendTo(member, () => member.increment(request.name));
      if (token === undefined) return undefined;
      this.#tokens.set(request.waiter, token);
    }
    return await super.attempt(request);
  }

  protected override lease(request: LockRequest, token: bigint, deadlineMs: number): Lease {
    return super.lease(request, this.#tokens.get(request.waiter) ?? token, deadlineMs);
  }
}

class IncrementsAfterwards extends LockClient {
  protected override async attempt(request: LockRequest): Promise<Lease | undefined> {
    const [member] = this.members as readonly [LockServer];
    const vote = await this.sendTo(member, () => member.acquire({ ...request, proposal: 0n }));
    if (vote?.granted !== true) {
      this.noteQueued(request, [vote]);
      if (vote === undefined) this.releaseUntilConfirmed(request, this.members);
      return undefined;
    }
    const sentMs = this.nowMs();
    const token = await this.sendTo(member, () => member.increment(request.name));
    if (token !== undefined) return this.lease(request, token, this.deadlineOf(sentMs));
    this.releaseUntilConfirmed(request, this.members);
    return undefined;
  }
}

/** Retries only after a notification, and never polls. */
export class NeverPolls extends LockClient {
  protected override turn(request: LockRequest, leftMs: number): Promise<void> {
    return this.hint(request, leftMs);
  }
}

class JoinsAfterwards extends LockClient {
  protected override async turn(request: LockRequest, leftMs: number): Promise<void> {
    // Joins the queue with a second command, after the refusal.
    const [member] = this.members as readonly [LockServer];
    await this.sendTo(member, () => member.join(request));
    await this.hint(request, leftMs);
  }

  override request(name: string, waiter: string, holder: string): LockRequest {
    return { ...super.request(name, waiter, holder), joins: false };
  }
}

class PollsRarely extends LockClient {
  override request(name: string, waiter: string, holder: string): LockRequest {
    return { ...super.request(name, waiter, holder), joins: false };
  }

  protected override turn(request: LockRequest, leftMs: number): Promise<void> {
    return this.hint(request, Math.min(leftMs, 1_500));
  }
}

class WaitsForEveryAnswer extends LockClient {
  protected override sendTo<Reply>(
    member: LockServer,
    question: () => Reply,
  ): Promise<Reply | undefined> {
    return this.exchange(member, question);
  }
}

class IgnoresLateGrant extends LockClient {
  protected override async attempt(request: LockRequest): Promise<Lease | undefined> {
    const isOver = this.process.sleep(4).then(() => undefined);
    return await Promise.race([super.attempt(request), isOver]);
  }
}

/** Client defects in clocks, renewal, waiting and the cleanup of unknown outcomes. */
export const brokenClients: readonly BrokenProvider[] = [
  {
    id: "owner-check-apart",
    fault: "a release reads the holder, and deletes the lock with a second command",
    caughtBy: "exclusion",
    scenario: oneServer(times(16, "hold-some")),
    implementation: { Client: ChecksThenDeletes },
  },
  {
    id: "wall-clock",
    fault: "the validity is counted on the wall clock",
    caughtBy: "loss-told",
    scenario: oneServer([...times(20, "clock-jump"), ...times(6, "hold-requests")]),
    implementation: { Client: TrustsTheWallClock },
  },
  {
    id: "counted-from-the-reply",
    fault: "the validity is counted from the reply and not from the request",
    caughtBy: "exclusion",
    scenario: oneServer(times(16, "pause")),
    implementation: { Client: CountsFromTheReply },
  },
  {
    id: "no-drift",
    fault: "the validity is the whole TTL, with no allowance for clock drift",
    caughtBy: "exclusion",
    scenario: oneServer(times(12, "pause"), LONG_TTL_MS),
    implementation: { Client: AllowsNoDrift },
  },
  {
    id: "told-late",
    fault: "the holder is notified of the loss one TTL after its deadline",
    caughtBy: "loss-told",
    scenario: oneServer(times(4, "lose-replies")),
    implementation: { Client: NotifiesTooLate },
  },
  {
    id: "never-told",
    fault: "a lost lock is dropped without notifying its holder",
    caughtBy: "loss-told",
    scenario: oneServer(times(4, "hold-requests")),
    implementation: { Client: DropsSilently },
  },
  {
    id: "renewed-after-loss",
    fault: "renewal continues after the loss was reported",
    caughtBy: "ownership",
    scenario: oneServer(times(16, "lose-replies")),
    implementation: { Client: RenewsAfterLoss },
  },
  {
    id: "taken-anew",
    fault: "a renewal that finds the lock gone acquires it again and reports success",
    caughtBy: "ownership",
    scenario: oneServer(times(12, "pause")),
    implementation: { Client: ReacquiresOnRenewal },
  },
  {
    id: "residue-of-a-timeout",
    fault: "an attempt that timed out after it took effect is never released",
    caughtBy: "availability",
    scenario: oneClient(oneServer(times(3, "lose-replies"), LONG_TTL_MS)),
    implementation: { Client: LeavesWhatTimedOut },
  },
  {
    id: "token-before",
    fault: "a separate command issues the token before the grant, so tokens follow request order",
    caughtBy: "linearizability",
    scenario: oneServer(times(4, "pause")),
    implementation: { Client: IncrementsBefore },
  },
  {
    id: "token-afterwards",
    fault:
      "a separate command issues the token after the grant, so a stale holder can get a higher token",
    caughtBy: "fenced-resource",
    scenario: oneServer(times(16, "pause")),
    implementation: { Client: IncrementsAfterwards },
  },
  {
    id: "hint-missed",
    fault:
      "the attempt and joining the queue are two commands, so a release between them wakes no waiter",
    caughtBy: "lost-wake-up",
    scenario: oneServer([]),
    implementation: { Client: JoinsAfterwards },
  },
  {
    id: "seldom-polled",
    fault: "waiters are not notified of a release, and poll rarely",
    caughtBy: "hand-off",
    scenario: oneServer([]),
    implementation: { Client: PollsRarely },
  },
  {
    id: "hung-with-its-member",
    fault: "an attempt has no timeout",
    caughtBy: "termination",
    scenario: oneServer(times(3, "lose-replies")),
    implementation: { Client: WaitsForEveryAnswer },
  },
  {
    id: "win-ignored",
    fault: "the wait ends while the grant is in flight, and the lock is never released",
    caughtBy: "availability",
    scenario: oneClient(oneServer([], LONG_TTL_MS)),
    implementation: { Client: IgnoresLateGrant },
  },
];
