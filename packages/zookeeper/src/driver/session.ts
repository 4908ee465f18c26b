import type { Timer } from "@holdfast/core";
import {
  atEndOfIteration,
  type Fault,
  overdueMs,
  withoutAsyncContext,
} from "@holdfast/core/provider";
import {
  CLOSED,
  Failure,
  isRetryable,
  permanent,
  SESSION_EXPIRED,
  SILENT,
} from "../protocol/faults.ts";
import { SESSION_BYTES_MAX } from "../protocol/session-size.ts";
import type { Settings } from "../zookeeper-options.ts";
import { type Driver, loadDriver, type SessionOptions } from "./client.ts";
import { Connection } from "./connection.ts";
import { LateCreates } from "./late-creates.ts";
import { ServerRotation } from "./server-rotation.ts";
import type { ResolvedServer } from "./servers.ts";
import type { SharedRetries } from "./shared-retries.ts";

/** Two intervals just exceed the ping gap of `SessionValidity`, so about half the timeout is always proven. */
const HEARTBEAT_FRACTION = 0.17;
/** Only a heartbeat detects an outage, so longer sessions beat as often as the longest that servers allow by default. */
const HEARTBEAT_MS_MAX = 40_000 * HEARTBEAT_FRACTION;
/** With less than this fraction of the timeout proven, a lease could end before heartbeats extend it. */
const PROVEN_FRACTION_MIN = 0.35;
/** After a suspend of this fraction of the timeout, a new handshake restores the full validity. */
const SUSPENDED_FRACTION_MAX = 0.05;
const RECONNECT_MS_MAX = 400;
/** A session without nodes is closed after this time, which stops its heartbeats. */
const IDLE_MS = 60_000;

/** The owner of an ephemeral node. */
export interface SessionNode {
  /** The size that the node adds to its session. */
  readonly bytes: number;
  /** False once the node is only waiting to be deleted. */
  readonly isActive: boolean;
  onHeartbeat(): void;
  onSessionEnd(): void;
}

/** One ZooKeeper session, which moves to the next server when its connection fails. */
export class Session {
  readonly lateCreates: LateCreates = new LateCreates();
  readonly #settings: Settings;
  readonly #rotation: ServerRotation;
  readonly #nodes = new Set<SessionNode>();
  #nodeBytes = 0;
  #options: SessionOptions;
  #current: Connection | undefined;
  #connecting: Promise<Connection> | undefined;
  #timer: Timer | undefined;
  #usedAtMs = 0;
  /** No probe starts before this time. */
  #probeAtMs = Number.NEGATIVE_INFINITY;
  #endedBy: Fault | undefined;

  constructor(settings: Settings, sessionTimeout: number, retries: SharedRetries) {
    this.#settings = settings;
    this.#options = { sessionTimeout };
    this.#rotation = new ServerRotation(settings, retries);
  }

  get isEnded(): boolean {
    return this.#endedBy !== undefined;
  }

  /** The negotiated timeout, once the session is open. */
  get timeoutMs(): number {
    return this.#options.sessionTimeout;
  }

  /** The connection, if it is ready for requests. */
  get connection(): Connection | undefined {
    return this.#current?.isOpen && !this.#connecting && !this.isEnded ? this.#current : undefined;
  }

  /** Counts every node that exists or could still appear. */
  hasRoomFor(bytes: number): boolean {
    return this.#nodeBytes + this.lateCreates.bytes + bytes <= SESSION_BYTES_MAX;
  }

  /** Call this before the node's create request is sent. */
  add(node: SessionNode): void {
    this.#nodes.add(node);
    this.#nodeBytes += node.bytes;
  }

  delete(node: SessionNode): void {
    if (this.#nodes.delete(node)) this.#nodeBytes -= node.bytes;
  }

  /** Returns the connection. Without one, it tries each server once. */
  connect(): Connection | Promise<Connection> {
    this.#usedAtMs = this.#settings.clock.monotonicMs();
    return this.connection ?? this.#reconnect();
  }

  /**
   * Returns a time before which the session cannot expire. Call it after a write on `connection`. It sends requests
   * only if heartbeats were missed: first another write, and then a new handshake.
   */
  async validUntilMs(connection: Connection): Promise<number> {
    const { clock, root } = this.#settings;
    const wantedMs = clock.monotonicMs() + this.timeoutMs * PROVEN_FRACTION_MIN;
    if (connection.validUntilMs < wantedMs) await connection.check([root]);
    if (connection.validUntilMs >= wantedMs) return connection.validUntilMs;
    connection.end();
    return (await this.connect()).validUntilMs;
  }

  /**
   * Checks the nodes of locks with this TTL, and leaves a silent connection in time for a repeat. Two connections have to
   * open before that repeat, so the check is overdue earlier than its renewal: after a third of the renewal interval.
   */
  async renew(connection: Connection, paths: readonly string[], ttlMs: number): Promise<unknown> {
    const { responseCount } = connection;
    const isSilent = (): boolean => connection.isOpen && connection.responseCount === responseCount;
    const intervalMs = Math.min(ttlMs, this.timeoutMs / 2) / 3;
    const onOverdue = (): void => void this.#leaveIf(isSilent, connection).catch(() => undefined);
    const timer = this.#settings.clock.setTimer(overdueMs(intervalMs), onOverdue, { ref: false });
    return await connection.check(paths).finally(() => timer.cancel());
  }

  /**
   * A session has only one connection, so moving it fails the requests that a slow server would still answer. A temporary
   * session therefore probes the next server first. On an ensemble that is only slow, the overdue response arrives sooner.
   */
  async #leaveIf(isSilent: () => boolean, connection: Connection): Promise<void> {
    const settings = this.#settings;
    const { clock, connectTimeoutMs } = settings;
    // After a blocked event loop, timers run before the response is read.
    await new Promise<void>((resolve) => atEndOfIteration(clock, resolve));
    if (!isSilent() || clock.monotonicMs() < this.#probeAtMs) return;
    this.#probeAtMs = clock.monotonicMs() + connectTimeoutMs;
    const [driver, server] = await Promise.all([loadDriver(), this.#rotation.peek()]);
    if (!isSilent()) return;
    const session = { sessionTimeout: this.timeoutMs };
    const probe = new Connection(driver, settings, { server, session, onEnd: () => undefined });
    await probe.handshake(connectTimeoutMs);
    void probe.closeSession();
    if (!isSilent()) return;
    connection.end(SILENT);
    await this.#reconnect();
  }

  /** Requests that still need the session fail with `fault`. */
  async close(fault: Fault = CLOSED): Promise<void> {
    const { connection } = this;
    this.#end(fault);
    await connection?.closeSession();
    this.#current?.end(fault);
  }

  #reconnect(): Promise<Connection> {
    // The socket and the heartbeats outlive this call, which need not come from core: it can be `doctor()`.
    this.#connecting ??= withoutAsyncContext(() => this.#tryServers()).finally(() => {
      this.#connecting = undefined;
    });
    return this.#connecting;
  }

  async #tryServers(): Promise<Connection> {
    if (this.#endedBy) throw new Failure(this.#endedBy);
    const driver = await loadDriver();
    return await this.#rotation.tryEach(async (server, timeoutMs) => {
      try {
        return await this.#open(driver, server, timeoutMs);
      } catch (error) {
        this.#current?.end();
        throw this.#endedBy ? new Failure(this.#endedBy) : error;
      }
    });
  }

  async #open(driver: Driver, server: ResolvedServer, timeoutMs: number): Promise<Connection> {
    if (this.#endedBy) throw new Failure(this.#endedBy);
    const { chroot, root } = this.#settings;
    const session = this.#options;
    const onEnd = (fault: Fault): void => {
      if (fault === SESSION_EXPIRED) this.#end(fault);
      else this.#scheduleHeartbeat();
    };
    const connection = new Connection(driver, this.#settings, { server, session, onEnd });
    this.#current = connection;
    this.#options = await connection.handshake(timeoutMs);
    // This write confirms the handshake, and makes the writes of earlier connections visible on this server.
    const hasRoot = await connection.check([root]);
    if (!hasRoot && chroot !== "/" && !(await connection.check([chroot]))) {
      throw missingChroot(chroot);
    }
    this.lateCreates.removeAll(connection);
    this.#scheduleHeartbeat();
    return connection;
  }

  #scheduleHeartbeat(): void {
    const { clock, random } = this.#settings;
    this.#timer?.cancel();
    if (this.isEnded) return;
    const delayMs = this.#current?.isOpen
      ? Math.min(this.timeoutMs * HEARTBEAT_FRACTION, HEARTBEAT_MS_MAX)
      : (RECONNECT_MS_MAX * (1 + random.fraction())) / 2;
    this.#timer = clock.setTimer(delayMs, () => void this.#heartbeat(), { ref: false });
  }

  async #heartbeat(): Promise<void> {
    const { clock, root } = this.#settings;
    if (this.#nodes.size === 0) {
      const isIdle = !this.#connecting && clock.monotonicMs() - this.#usedAtMs > IDLE_MS;
      if (isIdle) return await this.close(SESSION_EXPIRED);
      // Without a connection the session expires, which also removes the nodes of late creates.
      if (this.connection === undefined) return this.#scheduleHeartbeat();
    }
    const { connection } = this;
    if (connection && connection.suspendedMs > this.timeoutMs * SUSPENDED_FRACTION_MAX)
      connection.end();
    try {
      await (this.connection?.check([root]) ?? this.#reconnect());
      for (const node of this.#nodes) node.onHeartbeat();
    } catch (error) {
      // A client that has lost its permissions may be unable to delete its nodes, and heartbeats would keep them alive.
      const isUseless = !isRetryable(error) && ![...this.#nodes].some((node) => node.isActive);
      if (isUseless) return await this.close(SESSION_EXPIRED);
      // The next heartbeat retries. Callers receive the error from their own requests.
    }
    this.#scheduleHeartbeat();
  }

  #end(fault: Fault): void {
    this.#endedBy ??= fault;
    this.#timer?.cancel();
    for (const node of this.#nodes) node.onSessionEnd();
  }
}

export function missingChroot(chroot: string): Failure {
  const text = `the chroot ${JSON.stringify(chroot)} does not exist; create that node or correct the path`;
  return new Failure(permanent("NO_CHROOT", text));
}
