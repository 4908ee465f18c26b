import { LockError, systemClock, systemRandom } from "@holdfast/core";
import { offeredAdapter } from "@holdfast/core/provider";
import { loadBackend } from "../open/open-backend.ts";
import type { BackendPlan } from "../plan/backend-plan.ts";
import { fromPlanRecord } from "./backend-record.ts";
import {
  type CallMessage,
  PROTOCOL_VERSION,
  type StartData,
  type WorkerMessage,
} from "./protocol.ts";
import { ProviderHost } from "./provider-host.ts";

/** The worker's main function. It reports a failure to the main thread, which then terminates the worker. */
export async function serve(data: StartData): Promise<void> {
  const { holdfastProtocol, port, backend, blockedMsMax } = data;
  const post = (message: WorkerMessage): void => port.postMessage(message);
  // These run before the connections close, so that even a blocked holder can read the loss of a session first.
  process.on("uncaughtExceptionMonitor", (error) => post(["ending", reasonOf(error)]));
  process.on("exit", (code) => post(["ending", `it exited with code ${code}`]));
  // The main thread has created the same provider, and has already emitted the warnings about its options.
  process.removeAllListeners("warning");
  try {
    if (holdfastProtocol !== PROTOCOL_VERSION) {
      throw new LockError("CONFIG_INVALID", "its file is from another version of Holdfast");
    }
    const context = { ...backend, clock: systemClock, random: systemRandom };
    const plan = fromPlanRecord(backend.plan);
    const make = await loadBackend(plan, context);
    await loadDrivers(plan);
    const host = new ProviderHost(make(), { clock: systemClock, blockedMsMax, post });
    await new Promise((resolve) => process.nextTick(resolve));
    process.on("warning", ({ message, name, code }: NodeJS.ErrnoException) =>
      post(["warning", message, name, code]),
    );
    post(["ready"]);
    port.on("message", (message: CallMessage) => void host.receive(message));
  } catch (error) {
    post(["ending", reasonOf(error)]);
  }
}

/** Keeps the time to load a driver out of the first call's timeout. That call also reports a failure to load. */
async function loadDrivers({ kind, options, members }: BackendPlan): Promise<void> {
  const adapter = offeredAdapter(kind?.packageName ?? "") ?? {};
  const { loadDriver } = adapter as { loadDriver?(driver: unknown): Promise<unknown> };
  await loadDriver?.(options["driver"]).catch(() => undefined);
  for (const member of members) await loadDrivers(member);
}

/** The message of a driver's error is omitted, because it can contain a holder ID or a password. */
function reasonOf(error: unknown): string {
  if (LockError.is(error)) return error.message;
  const { name = "exception", code } = Object(error) as NodeJS.ErrnoException;
  return `uncaught ${name}${code === undefined ? "" : ` ${code}`}`;
}
