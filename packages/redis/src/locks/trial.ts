import type { Clock, LockError } from "@holdfast/core";
import { closedError, type TimeLimit } from "@holdfast/core/provider";
import type { ConnectionSource } from "../driver/connection-source.ts";
import type { RedisConnection } from "../driver/redis-client.ts";
import { reasonOf } from "../protocol/classify-error.ts";
import type { Runner } from "./runner.ts";
import { type Call, PendingCall, SendContext, type Sent, SentCommand } from "./sent-command.ts";

interface TrialParts {
  readonly runner: Pick<Runner, "ready" | "run">;
  readonly source: ConnectionSource;
  readonly clock: Clock;
  /** The time limit for connecting. */
  readonly limit: TimeLimit;
  readonly transmit: (sendContext: SendContext, call: Call<unknown>, sent: Sent) => void;
  /** Called before the commands that waited for a successful trial are sent. */
  readonly onPassed: () => void;
}

/**
 * Runs a provider's first command in place of the driver's handshake. See `QuickStart`. The command is part of
 * connecting: it gets that timeout, and closing the provider rejects it.
 */
export class Trial {
  readonly #parts: TrialParts;
  /** Set while the command awaits its reply. */
  #onClose: (() => void) | undefined;

  constructor(parts: TrialParts) {
    this.#parts = parts;
  }

  /** Returns undefined, and sends nothing, if the source offers no trial. */
  begin<Result>(call: Call<Result>): Promise<Result> | undefined {
    const end = this.#parts.source.beginTrial?.();
    return end === undefined ? undefined : this.#run(call, end);
  }

  close(): void {
    this.#onClose?.();
  }

  async #run<Result>(call: Call<Result>, end: (hasPassed: boolean) => void): Promise<Result> {
    const { runner, onPassed } = this.#parts;
    try {
      const result = await this.#send(await runner.ready(call), call);
      onPassed();
      end(true);
      return result;
    } catch (error) {
      end(false);
      if (reasonOf(error) !== "LOADING" || (error as LockError).outcome !== "not-applied")
        throw error;
      // The next connection waits until the server has loaded its data.
      return await runner.run(call);
    }
  }

  #send<Result>(connection: RedisConnection, call: Call<Result>): Promise<Result> {
    const { clock, limit, transmit } = this.#parts;
    const policy = { limit, isTrial: true };
    const sendContext = new SendContext(clock.monotonicMs(), connection, policy);
    return new Promise((resolve, reject) => {
      this.#onClose = () =>
        reject(closedError("redis", { lockName: call.lockName, outcome: "unknown" }));
      const sent = new SentCommand(sendContext, new PendingCall(call, resolve, reject), () => {
        this.#onClose = undefined;
      });
      transmit(sendContext, call, sent);
    });
  }
}
