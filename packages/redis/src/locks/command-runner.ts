import { type Clock, LockError } from "@holdfast/core";
import type { Finding } from "@holdfast/core/provider";
import { closedError, faultError, TimeLimit } from "@holdfast/core/provider";
import { faultAt, firstFaultAt } from "../driver/connection-fault.ts";
import type { ConnectionSource } from "../driver/connection-source.ts";
import { ReplyHandlers } from "../driver/ioredis-command.ts";
import type { RedisConnection } from "../driver/redis-client.ts";
import {
  classifyError,
  isFromReplica,
  isNoScript,
  isNoScripting,
  type RedisFault,
} from "../protocol/classify-error.ts";
import type { RedisSettings } from "../redis-options.ts";
import { Coalescer } from "./coalescer.ts";
import type { LockCall } from "./lock-call.ts";
import { Replicas } from "./replicas.ts";
import { batchOf, SentBatch } from "./sent-batch.ts";
import {
  aborted,
  type Call,
  PendingCall,
  SendContext,
  type Sent,
  SentCommand,
  type TimeoutPolicy,
} from "./sent-command.ts";
import { Trial } from "./trial.ts";

type RunnerSettings = Pick<
  RedisSettings,
  "clock" | "commandTimeoutMs" | "connectTimeoutMs" | "replicas"
>;

/** The call that needs a connection. Errors include its lock name, and its signal cancels the wait. */
type Purpose = Pick<Call<unknown>, "lockName" | "signal">;

/** The parts of a call that are sent to the server. */
type Message = Pick<Call<unknown>, "command" | "script" | "isAsking">;

/** The maximum number of calls pending in the driver, including calls that have already timed out. */
const IN_FLIGHT_MAX = 65_536;
/** Allows the next command on a cluster node that is still importing the key's slot. */
const ASKING = ["asking"];

/**
 * The minimum interval between reconnects caused by READONLY, because the address may permanently point to a
 * replica.
 */
const REPLICA_GIVEN_UP_MS = 1_000;

/**
 * Sends commands with a driver-independent timeout, and converts each failure into a LockError whose outcome
 * states whether the command may have been applied. Commands are sent only on a ready connection, so none waits in
 * a driver's offline queue after its caller has timed out.
 */
export class CommandRunner implements Runner {
  readonly namesMax: number = Number.POSITIVE_INFINITY;
  readonly #source: ConnectionSource;
  readonly #clock: Clock;
  readonly #coalescer: Coalescer;
  readonly #replicas: Replicas;
  readonly #replies: TimeLimit;
  /** Time limits for connecting. See `#connectLimit`. */
  readonly #connecting: TimeLimit;
  readonly #reconnecting: TimeLimit;
  readonly #timeoutPolicy: TimeoutPolicy;
  readonly #trial: Trial;
  /** Callbacks that reject the calls waiting for a connection. */
  readonly #waiting = new Set<() => void>();
  /** The connection that is being established, and when the first caller began to wait for it. */
  #attempt: { readonly connection: RedisConnection; readonly sinceMs: number } | undefined;
  /** Consecutive connection attempts that were abandoned as too slow. */
  #abandonedCount = 0;
  #inFlight = 0;
  #replyCount = 0;
  #replicaGivenUpMs = Number.NEGATIVE_INFINITY;
  #wasConnected = false;
  /** When a command was last sent, or a caller last stopped waiting for a connection. */
  #usedAtMs = Number.NEGATIVE_INFINITY;
  /** True while callers wait for a connection that was opened after a long pause. */
  #isResuming = false;
  #isClosed = false;

  constructor(source: ConnectionSource, settings: RunnerSettings) {
    const { clock, commandTimeoutMs: timeoutMs, connectTimeoutMs } = settings;
    this.#source = source;
    this.#clock = clock;
    this.#coalescer = new Coalescer(this, clock);
    this.#replicas = new Replicas(settings);
    this.#replies = new TimeLimit(clock, timeoutMs, { ref: false });
    this.#connecting = new TimeLimit(clock, connectTimeoutMs);
    this.#reconnecting = new TimeLimit(clock, timeoutMs);
    this.#timeoutPolicy = { limit: this.#replies };
    this.#trial = new Trial({
      runner: this,
      source,
      clock,
      limit: this.#connecting,
      transmit: (sendContext, call, sent) => this.#transmit(sendContext, call, sent),
      onPassed: () => {
        this.#wasConnected = true;
      },
    });
  }

  /** Sends one command, first waiting for a ready connection if necessary. */
  run<Result>(call: Call<Result>): Promise<Result> {
    const isAborted = call.signal?.aborted;
    if (!isAborted) this.#coalescer.flush();
    const { current } = this;
    if (current !== undefined && !isAborted) return this.send(current, call);
    const trial = isAborted ? undefined : this.#trial.begin(call);
    return trial ?? this.ready(call).then((ready) => this.send(ready, call));
  }

  /** Like `run`, but under load the call shares a command with other calls. */
  runBatched<Result>(call: LockCall<Result>): Promise<Result> {
    return this.#coalescer.run(call);
  }

  servers(): Promise<readonly CommandRunner[]> {
    return Promise.resolve([this]);
  }

  async discoveryFindings(): Promise<readonly Finding[]> {
    return (await this.#source.findings?.()) ?? [];
  }

  /** Whether another command fits within the in-flight limit. */
  get hasRoom(): boolean {
    return this.#inFlight < IN_FLIGHT_MAX;
  }

  /** Whether the user has closed the client. Nothing is sent until it is reopened. */
  get isClientEnded(): boolean {
    return !this.#isClosed && this.#source.isEnded;
  }

  /** The connection, if it can be used immediately. */
  get current(): RedisConnection | undefined {
    if (this.#source.revalidate?.() === false) return undefined;
    const { connection } = this.#source;
    return connection?.isReady && !this.#isClosed ? connection : undefined;
  }

  /** Whether there is no connection, and none has been needed for `connectTimeoutMs`. */
  get isIdle(): boolean {
    const pauseMs = this.#clock.monotonicMs() - this.#usedAtMs;
    return pauseMs >= this.#connecting.limitMs && this.#source.connection === undefined;
  }

  /** Waits for a ready connection. On timeout, rejects with outcome `not-applied`. */
  async ready(purpose: Purpose = {}): Promise<RedisConnection> {
    this.#assertMayStart(purpose);
    return this.current ?? (await this.#openReady(purpose));
  }

  /** Rejects every command that has not been sent. In-flight commands still settle by reply or timeout. */
  close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    // Reject them first, so that they get PROVIDER_CLOSED instead of a connection error.
    for (const end of this.#waiting) end();
    this.#trial.close();
    this.#coalescer.flush();
    this.#source.close();
    if (this.#inFlight === 0) this.#replies.stop();
  }

  #assertMayStart(purpose: Purpose): void {
    if (this.#isClosed) throw closedError("redis", { lockName: purpose.lockName });
    if (purpose.signal?.aborted) throw aborted(purpose, "not-applied");
  }

  /** Sends one command on a ready connection. If it was sent, `onSettled` runs after the call settles. */
  send<Result>(
    connection: RedisConnection,
    call: Call<Result>,
    onSettled?: () => void,
  ): Promise<Result> {
    if (!this.hasRoom) return Promise.reject(tooMany(call));
    return new Promise((resolve, reject) => {
      const sendContext = this.#sendContext(connection);
      const asked = new PendingCall(call, resolve, reject);
      this.#transmit(sendContext, call, new SentCommand(sendContext, asked, onSettled));
    });
  }

  /** Sends several calls as one command. `onSettled` runs after all of them have settled. */
  sendTogether(
    connection: RedisConnection,
    asked: readonly PendingCall<unknown>[],
    onSettled: () => void,
  ): void {
    const sendContext = this.#sendContext(connection);
    let leftCount = asked.length;
    const onItemSettled = (): void => {
      leftCount -= 1;
      if (leftCount === 0) onSettled();
    };
    const items = asked.map((one) => new SentCommand(sendContext, one, onItemSettled));
    this.#transmit(sendContext, batchOf(asked), new SentBatch(items));
  }

  #sendContext(connection: RedisConnection): SendContext {
    return new SendContext(this.#clock.monotonicMs(), connection, this.#timeoutPolicy);
  }

  #transmit(
    { connection, sentAtMs, timeoutPolicy }: SendContext,
    message: Message,
    sent: Sent,
  ): void {
    const { script, command, isAsking = false } = message;
    if (!timeoutPolicy.isTrial) this.#wasConnected = true;
    this.#usedAtMs = sentAtMs;
    this.#attempt = undefined;
    this.#abandonedCount = 0;
    this.#inFlight += sent.callerCount;
    const replyCount = this.#replyCount;
    const expire = (): void => {
      // Discard a silent connection first, so that a retry does not use it. A trial does that by itself.
      const isSilent = replyCount === this.#replyCount && !timeoutPolicy.isTrial;
      if (isSilent && connection === this.#source.connection) this.#source.giveUp();
      sent.expire();
    };
    const limit = timeoutPolicy.limit.start(expire, sentAtMs);
    let isInFull = false;
    let isExplained = false;
    const answer = (reply: unknown): void => {
      limit.cancel();
      this.#replied(sent);
      if (isFromReplica(reply)) this.#demoted(connection);
      sent.answer(reply);
    };
    const fail = (error: unknown): void => {
      if (!isExplained && isNoScripting(error)) {
        isExplained = true;
        void detectSentinel(connection, error).then(fail);
        return;
      }
      if (isInFull || script === undefined || sent.isSettled || !isNoScript(error)) {
        limit.cancel();
        this.#replied(sent);
        if (isFromReplica(error)) this.#demoted(connection);
        sent.fail(error);
        return;
      }
      // EVAL runs and caches the script. SCRIPT LOAD is avoided, because some proxies close the connection on it.
      isInFull = true;
      if (isAsking) connection.send(ASKING).catch(() => {});
      this.#replicas.ask(connection, ["eval", script.text, ...command.slice(2)], asked);
    };
    const asked = new ReplyHandlers(answer, fail);
    if (isAsking) connection.send(ASKING).catch(() => {});
    this.#replicas.ask(connection, command, asked);
  }

  #replied({ callerCount }: Sent): void {
    this.#inFlight -= callerCount;
    this.#replyCount += 1;
    if (this.#isClosed && this.#inFlight === 0) this.#replies.stop();
  }

  /** After a failover behind a single address, only a new connection reaches the new master. */
  #demoted(connection: RedisConnection): void {
    const nowMs = this.#clock.monotonicMs();
    if (connection !== this.#source.connection) return;
    if (nowMs - this.#replicaGivenUpMs < REPLICA_GIVEN_UP_MS) return;
    this.#replicaGivenUpMs = nowMs;
    this.#source.giveUp();
  }

  /**
   * Abandons a connection attempt by its age, however many callers have timed out on it. The
   * limit starts low to replace a dead socket quickly, and doubles up to `connectTimeoutMs`.
   */
  #connectTimedOut(connection: RedisConnection): void {
    if (this.#attempt?.connection !== connection || connection !== this.#source.connection) return;
    const doubledMs = this.#reconnecting.limitMs * 2 ** (this.#abandonedCount + 1);
    const limitMs = Math.min(doubledMs, this.#connecting.limitMs);
    if (this.#clock.monotonicMs() - this.#attempt.sinceMs < limitMs) return;
    this.#abandonedCount += 1;
    this.#source.giveUp();
  }

  /**
   * Callers fail fast during a reconnect, except after a long pause: a connection that arrives late may be closed as
   * idle before the next call, so that occasional calls would never succeed.
   */
  #connectLimit(): TimeLimit {
    this.#isResuming ||= this.isIdle;
    return this.#wasConnected && !this.#isResuming ? this.#reconnecting : this.#connecting;
  }

  /** Opens the connection and waits until it is ready. The time limit includes server discovery. */
  #openReady(purpose: Purpose): Promise<RedisConnection> {
    const { signal } = purpose;
    return new Promise((resolve, reject) => {
      let stop: () => void = () => {};
      let isOver = false;
      let opened: RedisConnection | undefined;
      const settle = (end: () => void): void => {
        isOver = true;
        this.#usedAtMs = this.#clock.monotonicMs();
        this.#isResuming = false;
        stop();
        limit.cancel();
        this.#waiting.delete(onClose);
        signal?.removeEventListener("abort", onAbort);
        end();
      };
      const fail = (error: unknown): void => settle(() => reject(error));
      const onAbort = (): void => fail(aborted(purpose, "not-applied"));
      const onClose = (): void => fail(closedError("redis", { lockName: purpose.lockName }));
      const use = (connection: RedisConnection): void => {
        if (isOver) return;
        opened = connection;
        if (this.#attempt?.connection !== connection) {
          this.#attempt = { connection, sinceMs: this.#clock.monotonicMs() };
        }
        const done = (): void => settle(() => resolve(connection));
        if (connection.isReady) done();
        else if (connection.isEnded) {
          fail(notSent(purpose, unconnected("the client is closed or was never opened")));
        } else {
          stop = connection.onceReady((error) => {
            if (error === undefined) done();
            else fail(notSent(purpose, about(connection, classifyError(error))));
          });
        }
      };
      const about = this.#wasConnected ? faultAt : firstFaultAt;
      const connecting = this.#connectLimit();
      const limit = connecting.start(() => {
        const { destination } = this.#source;
        const to = destination === undefined ? "" : ` to ${destination}`;
        const fault = unconnected(`not connected${to} within ${connecting.limitMs} ms`);
        if (opened !== undefined) this.#connectTimedOut(opened);
        fail(notSent(purpose, opened === undefined ? fault : about(opened, fault)));
      });
      this.#waiting.add(onClose);
      signal?.addEventListener("abort", onAbort);
      this.#source.open().then(use, (error: unknown) => {
        // Convert driver errors to LockError.
        if (!isOver) fail(LockError.is(error) ? error : notSent(purpose, classifyError(error)));
      });
    });
  }
}

/** A sentinel rejects EVAL as an unknown command. ROLE identifies it, which allows a clearer error. */
async function detectSentinel(connection: RedisConnection, error: unknown): Promise<unknown> {
  const role = await connection.send(["ROLE"]).catch(() => undefined);
  const isSentinel = Array.isArray(role) && String(role[0]) === "sentinel";
  return isSentinel ? new Error("SENTINEL keeps no locks") : error;
}

function unconnected(text: string): RedisFault {
  return { kind: "passing", reason: "CONNECTION", text, isOfConnection: true };
}

function notSent({ lockName }: Purpose, fault: RedisFault): LockError {
  return faultError("redis", fault, { lockName, outcome: "not-applied" });
}

function tooMany({ lockName }: Purpose): LockError {
  return new LockError(
    "LIMIT_EXCEEDED",
    `redis: ${IN_FLIGHT_MAX} commands are awaiting replies, so this command was not sent; reduce concurrency or check the server's latency`,
    { lockName },
  );
}

/** The masters of a cluster, identified by `host:port`. */
export interface Masters {
  /** Returns the master of a key, or undefined if the slot map has to be read first. */
  known(key: string): string | undefined;
  discover(key: string): Promise<string>;
  ready(address: string): Promise<RedisConnection>;
  /** Calls `listener` with all masters each time the slot map has been read. */
  onRefresh(listener: (addresses: readonly string[]) => void): void;
}

/** Sends commands to a single server, or routes them to the nodes of a cluster. */
export interface Runner
  extends Pick<CommandRunner, "run" | "runBatched" | "ready" | "isClientEnded" | "close"> {
  /** The maximum number of lock names in one command. */
  readonly namesMax: number;
  /** Set only on a cluster. */
  readonly masters?: Masters;
  /** Returns a separate runner for each server. */
  servers(): Promise<readonly CommandRunner[]>;
}
