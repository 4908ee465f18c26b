import type { Socket } from "node:net";
import type { Clock, Timer } from "@holdfast/core";
import { type Fault, permissionFault, startPatientTimer, TimeLimit } from "@holdfast/core/provider";
import {
  AUTH_FAILED,
  CONNECTION_LOSS,
  Failure,
  faultOfCode,
  SESSION_EXPIRED,
  transient,
} from "../protocol/faults.ts";
import type { Settings } from "../zookeeper-options.ts";
import {
  type Callback,
  type Client,
  connectOnce,
  createContainer,
  type Driver,
  responseZxid,
  type SessionOptions,
  type Stat,
} from "./client.ts";
import { RequestWindow } from "./request-window.ts";
import type { ResolvedServer } from "./servers.ts";
import { SessionValidity } from "./session-validity.ts";
import { Watches } from "./watches.ts";

/** `NoNode`, `NodeExists` and `NotEmpty`. The leader checks the session first, and commits these results too. */
const EXPECTED_CODES = [-101, -110, -111];
const FLAGS = { persistent: 0, ephemeralSequential: 3, container: 4 };
const NO_DATA = Buffer.alloc(0);
/** The driver's 32-bit request counter does not wrap, so a connection is replaced before it overflows. */
const REQUEST_COUNT_MAX = 2 ** 30;

interface Response<Value> {
  readonly value: Value;
  readonly stat: Stat;
  readonly zxid: bigint;
}

/** Undefined if the node is missing, already exists or is not empty. Other errors reject with a `Failure`. */
type Result<Value> = Promise<Response<Value> | undefined>;

interface Target {
  readonly server: ResolvedServer;
  readonly session: SessionOptions;
  readonly onEnd: (fault: Fault) => void;
}

/** One TCP connection. Requests run in order and are never resent. It does not keep the process alive. */
export class Connection {
  readonly watches: Watches = new Watches();
  readonly #client: Client;
  readonly #socket: Socket;
  readonly #target: Target;
  readonly #clock: Clock;
  readonly #acl: object[];
  readonly #startedAtMs: number;
  readonly #startedAtWallMs: number;
  readonly #limit: TimeLimit;
  /** Rejects each unanswered request, oldest first. */
  readonly #pending = new Set<(failure: Failure) => void>();
  readonly #window = new RequestWindow();
  #silence: Timer | undefined;
  #validity: SessionValidity | undefined;
  #endedBy: Fault | undefined;
  #requestCount = 0;
  /** Increases with each response, so an unchanged value shows that the connection has been silent. */
  responseCount = 0;

  constructor(driver: Driver, { auth, acl, clock, commandTimeoutMs }: Settings, target: Target) {
    // The driver requires a connection string, but `connectOnce` selects the server.
    const client = driver.createClient("unused", target.session);
    this.#client = client;
    this.#target = target;
    this.#clock = clock;
    this.#acl = acl === "open" ? driver.ACL.OPEN_ACL_UNSAFE : driver.ACL.CREATOR_ALL_ACL;
    this.#limit = new TimeLimit(clock, commandTimeoutMs, { ref: false });
    this.#startedAtWallMs = clock.wallMs();
    this.#startedAtMs = clock.monotonicMs();
    if (auth) client.addAuthInfo("digest", Buffer.from(`${auth.username}:${auth.password}`));
    client.once("expired", () => this.end(SESSION_EXPIRED));
    client.once("authenticationFailed", () => this.end(AUTH_FAILED));
    this.#socket = connectOnce(client, target.server, (code) => {
      const [rejectOldest] = this.#pending;
      if (code !== undefined) rejectOldest?.(this.#failure(faultOfCode(code)));
      this.end();
    });
    this.#socket.unref();
    this.#socket.prependListener("close", () => this.end());
    this.#socket.on("error", (error: NodeJS.ErrnoException) => {
      const text = "the connection failed; check the address and that the server is running";
      const reason = error.code ?? "SOCKET_ERROR";
      this.end(permissionFault(error) ?? { kind: "unknown", reason, text });
    });
  }

  get isOpen(): boolean {
    return this.#endedBy === undefined;
  }

  /** The session cannot expire before this time. */
  get validUntilMs(): number {
    return (this.#validity?.untilMs ?? Number.NEGATIVE_INFINITY) - this.suspendedMs;
  }

  /**
   * Time that the monotonic clock may have missed during a system suspend. Core corrects only for suspends after it
   * made a request, but the validity rests on earlier requests. A step of the wall clock also counts, which is safe.
   */
  get suspendedMs(): number {
    const elapsedMs = this.#clock.monotonicMs() - this.#startedAtMs;
    return Math.abs(this.#clock.wallMs() - this.#startedAtWallMs - elapsedMs);
  }

  /** Waits for the session, and returns the options with which another connection can resume it. */
  async handshake(timeoutMs: number): Promise<SessionOptions> {
    const client = this.#client;
    const { session } = this.#target;
    const timer = startPatientTimer(this.#clock, timeoutMs, () => this.#timeOut(timeoutMs), {
      ref: false,
    });
    await new Promise<void>((resolve, reject) => {
      this.#pending.add(reject);
      client.once("connected", resolve);
    }).finally(() => timer.cancel());
    this.#pending.clear();
    // A new leader uses the timeout with which the session was created, even if this server allows more.
    const originalMs = session.sessionId ? session.sessionTimeout : Number.POSITIVE_INFINITY;
    const sessionTimeout = Math.min(client.getSessionTimeout(), originalMs);
    const handshake = { sentAtMs: this.#startedAtMs, answeredAtMs: this.#clock.monotonicMs() };
    this.#validity = new SessionValidity(sessionTimeout, handshake);
    return {
      sessionTimeout,
      sessionId: client.getSessionId(),
      sessionPassword: client.getSessionPassword(),
    };
  }

  create(path: string, mode: keyof typeof FLAGS, data: Buffer = NO_DATA): Result<string> {
    return this.#send("write", (done) => {
      const values = [path, data, this.#acl, FLAGS[mode], done] as const;
      if (mode === "container") createContainer(this.#client, ...values);
      else this.#client.create(...values);
    });
  }

  remove(path: string): Result<void> {
    return this.#send("write", (done) => this.#client.remove(path, done));
  }

  setData(path: string, data: Buffer): Result<Stat> {
    return this.#send("write", (done) => this.#client.setData(path, data, done));
  }

  /** Checks on the leader that all nodes exist. Later reads see everything that was committed before. */
  check(paths: readonly string[]): Result<unknown> {
    return this.#send("write", (done) => this.#checking(paths).commit(done));
  }

  /** Deletes a node only if the leader has all nodes in `present`. */
  removeIf(path: string, present: readonly string[]): Result<unknown> {
    const transaction = this.#checking(present);
    transaction.remove(path);
    return this.#send("write", (done) => transaction.commit(done));
  }

  /** Rejects if the node could not be created. The transaction always fails at its second step, so it stores nothing. */
  checkCreate(path: string): Result<unknown> {
    const transaction = this.#client.transaction();
    transaction.create(path, NO_DATA, this.#acl, FLAGS.persistent);
    transaction.check(`${path}/missing`);
    return this.#send("write", (done) => transaction.commit(done));
  }

  getData(path: string, watch?: "watch"): Result<Buffer | undefined> {
    return this.#send("read", (done) =>
      this.#client.getData(path, watch && this.watches.notify, done),
    );
  }

  getChildren(path: string, watch?: "watch"): Result<string[]> {
    return this.#send("read", (done) =>
      this.#client.getChildren(path, watch && this.watches.notify, done),
    );
  }

  /** Ends the session, which deletes its nodes. Resolves when the server disconnects or the request times out. */
  async closeSession(): Promise<void> {
    await this.#send("write", () => this.#client.close()).catch(() => undefined);
  }

  /** Disconnects without ending the session. */
  end(fault: Fault = CONNECTION_LOSS): void {
    if (!this.isOpen) return;
    this.#endedBy = fault;
    this.#limit.stop();
    const failure = this.#failure(fault);
    this.#socket.destroy();
    for (const reject of this.#pending) reject(failure);
    this.#pending.clear();
    this.#window.cancelUnsent();
    this.#target.onEnd(fault);
    this.watches.disconnect();
  }

  #checking(paths: readonly string[]): ReturnType<Client["transaction"]> {
    const transaction = this.#client.transaction();
    for (const path of paths) transaction.check(path);
    return transaction;
  }

  #send<Value>(kind: "read" | "write", send: (done: Callback<Value>) => void): Result<Value> {
    this.#requestCount += 1;
    if (this.#requestCount > REQUEST_COUNT_MAX) this.end();
    return new Promise((resolve, reject) => {
      const cancel = (): void => {
        const { reason, text } = this.#endedBy as Fault;
        reject(this.#failure(transient(reason, text)));
      };
      const sendNow = (): void => send(this.#track(kind, resolve, reject));
      if (this.isOpen) this.#window.add({ send: sendNow, cancel });
      else cancel();
    });
  }

  /** Records a request that is about to be sent, and returns the callback for its response. */
  #track<Value>(
    kind: "read" | "write",
    resolve: (response: Response<Value> | undefined) => void,
    reject: (failure: Failure) => void,
  ): Callback<Value> {
    if (this.#socket.writableCorked === 0) {
      this.#socket.cork();
      queueMicrotask(() => this.#socket.uncork());
    }
    const sentAtMs = this.#clock.monotonicMs();
    this.#pending.add(reject);
    if (this.#pending.size === 1) this.#restartTimeout(sentAtMs);
    return (error, value, stat) => {
      if (!this.#pending.delete(reject)) return;
      const answeredAtMs = this.#clock.monotonicMs();
      this.responseCount += 1;
      this.#restartTimeout(answeredAtMs);
      if (error && !EXPECTED_CODES.includes(error.code)) {
        reject(this.#onError(faultOfCode(error.code)));
      } else {
        if (kind === "write") this.#validity?.record({ sentAtMs, answeredAtMs });
        resolve(error ? undefined : { value, stat, zxid: responseZxid(this.#client) });
      }
      this.#window.onResponse();
    };
  }

  #onError(fault: Fault): Failure {
    if (fault.kind !== "permanent") this.end(fault);
    return this.#failure(fault);
  }

  /** Restarts the read timeout, which the driver lacks. Called on each response, so a long burst does not time out. */
  #restartTimeout(nowMs: number): void {
    this.#silence?.cancel();
    if (this.#pending.size === 0) return;
    this.#silence = this.#limit.start(() => this.#timeOut(this.#limit.limitMs), nowMs);
  }

  #timeOut(limitMs: number): void {
    this.end({ kind: "unknown", reason: "TIMEOUT", text: `no response within ${limitMs} ms` });
  }

  #failure(fault: Fault): Failure {
    return new Failure({ ...fault, address: this.#target.server.address });
  }
}
