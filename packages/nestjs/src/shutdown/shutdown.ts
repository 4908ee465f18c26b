import type { LockManager } from "@holdfast/core";
import type { HttpAdapterHost, ModulesContainer } from "@nestjs/core";
import type { HoldfastModuleOptions } from "../module-options.ts";
import { closeBullWorkers } from "./bullmq-workers.ts";
import { closeLocks, type ShutdownLimits } from "./close-locks.ts";
import { KeepAlive } from "./keep-alive.ts";

/** Together, the defaults keep shutdown within the 30-second grace period of Kubernetes. */
const DRAIN_MS_DEFAULT = 20_000;
const TIMEOUT_MS_DEFAULT = 5_000;

/**
 * Closes an application's locks. NestJS 11 and 12 shut down in this order:
 *
 * 1. `onModuleDestroy`.
 * 2. `beforeApplicationShutdown`. {@link begin} runs here, because a request that waits for a lock can delay the next
 *    step forever.
 * 3. The HTTP server and microservices close, and wait for their requests. The locks must still be open.
 * 4. `onApplicationShutdown`, in which other modules close the clients that locks and locked work use. {@link finish}
 *    must therefore come first in that step.
 */
export class Shutdown {
  readonly #modules: ModulesContainer;
  readonly #http: HttpAdapterHost;
  readonly #keepAlive = new KeepAlive();
  readonly #limits = new Map<LockManager, ShutdownLimits>();
  #onServersClosed: (() => void) | undefined;
  #closed: Promise<unknown> | undefined;

  constructor(modules: ModulesContainer, http: HttpAdapterHost) {
    this.#modules = modules;
    this.#http = http;
  }

  /** If several imports of the module share `locks`, the longest limits apply. */
  add(locks: LockManager, options: HoldfastModuleOptions): void {
    const { drainMs = DRAIN_MS_DEFAULT, timeoutMs = TIMEOUT_MS_DEFAULT } = options;
    const known = this.#limits.get(locks);
    this.#limits.set(locks, {
      drainMs: Math.max(drainMs, known?.drainMs ?? 0),
      timeoutMs: Math.max(timeoutMs, known?.timeoutMs ?? 0),
    });
  }

  /** Every instance in the application, including those that a test has substituted. */
  get allLocks(): readonly LockManager[] {
    return [...this.#limits.keys()];
  }

  watchServer(): void {
    // Workers and microservices have no adapter, and other adapters need not use a Node.js server.
    const server = this.#http.httpAdapter?.getHttpServer();
    if (typeof server?.prependListener === "function") this.#keepAlive.watch(server);
  }

  /** Stops taking work and starts the drain. Returns at once, so that NestJS goes on to close its servers. */
  begin(): void {
    if (this.#closed !== undefined) return;
    this.#keepAlive.end();
    const serversClosed = new Promise<void>((resolve) => {
      this.#onServersClosed = resolve;
    });
    const workStopped = Promise.all([serversClosed, closeBullWorkers(this.#modules)]);
    this.#closed = Promise.all(
      [...this.#limits].map(([locks, limits]) => closeLocks(locks, limits, workStopped)),
    );
    // `finish` reports a failure, but may run much later.
    this.#closed.catch(() => {});
  }

  /** Call once the servers have closed. Resolves when the locks are closed. */
  async finish(): Promise<void> {
    this.#onServersClosed?.();
    await this.#closed;
  }
}
