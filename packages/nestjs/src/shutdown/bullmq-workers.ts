import type { ModulesContainer } from "@nestjs/core";

// These are defined by `@nestjs/bullmq`, which need not be installed.
const PROCESSOR_METADATA = "bullmq:processor_metadata";
const QUEUE_TOKEN_PREFIX = "BullQueue_";

interface WorkerHost {
  /** Throws if the worker was never registered. */
  readonly worker: { close(): Promise<void> };
}

interface RegisteredQueue {
  /** Closes the workers of the `processors` option, then calls `this.close()`. */
  onApplicationShutdown?(this: { close(): void }): Promise<void>;
}

/**
 * Stops the workers of `@nestjs/bullmq`, and resolves when their running jobs have ended. That package stops them only
 * in the last phase of a shutdown. Until then, every job that they took would fail on closed locks.
 */
export async function closeBullWorkers(modules: ModulesContainer): Promise<void> {
  const providers = [...modules.values()].flatMap((module) => [...module.providers]);
  const closings = providers.map(async ([token, { instance }]) => {
    if (isWorkerHost(instance)) return instance.worker.close();
    if (typeof token !== "string" || !token.startsWith(QUEUE_TOKEN_PREFIX)) return;
    // Only this hook can reach those workers. The queue itself stays open, because running requests may add jobs.
    return (instance as RegisteredQueue).onApplicationShutdown?.call({ close() {} });
  });
  // `@nestjs/bullmq` closes the workers again later, and reports a failure then.
  await Promise.allSettled(closings);
}

function isWorkerHost(instance: unknown): instance is WorkerHost {
  if (typeof instance !== "object" || instance === null) return false;
  // Read from the prototype, because a provider can be a proxy that throws outside a request.
  const type = Object.getPrototypeOf(instance)?.constructor;
  return typeof type === "function" && Reflect.hasMetadata(PROCESSOR_METADATA, type);
}
