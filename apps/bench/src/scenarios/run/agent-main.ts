import type { LockSight } from "@holdfast/backends/bench/lock-sight";
import { strategies } from "@holdfast/backends/bench/strategies";
import type { LockClient } from "@holdfast/backends/bench/strategy";
import { routeConnections } from "../../harness/latency/routing.ts";
import type { AgentMessage, AgentRequest } from "../../harness/processes/agent.ts";
import type { Scenario } from "../../harness/scenario.ts";
import { scenarios } from "../all.ts";
import { watchedClient } from "./watched-client.ts";

/**
 * The child process in which a strategy is measured. It runs only that strategy, so that neither other
 * libraries nor the progress bar affect the results.
 */

let clients: readonly LockClient[] = [];
let scenario: Scenario | undefined;

/** Ctrl-C reaches the whole process group, but the parent decides when agents stop. */
for (const signal of ["SIGINT", "SIGHUP"]) process.on(signal, () => {});
/** Exit if the parent process is gone. */
process.on("disconnect", () => process.exit(0));
process.on("message", (request: AgentRequest) => {
  handle(request).then(
    (value) => send({ value }),
    (error: unknown) => send({ error: error instanceof Error ? error.message : String(error) }),
  );
});

async function handle(request: AgentRequest): Promise<unknown> {
  if (request.kind === "close") return Promise.all(clients.map((one) => one.close()));
  if (request.kind === "work") {
    const step = scenario?.work?.find(({ name }) => name === request.step);
    const [client] = clients;
    if (step === undefined || client === undefined) throw new Error(`no step ${request.step}`);
    return step(client, request.argument as never, clients);
  }
  const { scenarioId, strategyId, target, clientCount, routes, watch } = request;
  routeConnections(routes);
  const strategy = strategies.find(({ id }) => id === strategyId);
  if (strategy === undefined) throw new Error(`no strategy ${strategyId}`);
  scenario = scenarios.find(({ id }) => id === scenarioId);
  const reports: (readonly LockSight[])[] = [];
  const reportOf = (index: number) => (locks: readonly LockSight[]) => {
    reports[index] = locks;
    send({ locks: reports.flat() });
  };
  clients = [];
  // Clients open in turn, because some libraries fail if two of them create their table at once.
  for (let index = 0; index < clientCount; index += 1) {
    const client = prefixed(await strategy.open(target), target.namePrefix);
    clients = [...clients, watch ? watchedClient(client, strategyId, reportOf(index)) : client];
  }
  return undefined;
}

/** Wraps a client so that `prefix` is added to every lock name. */
function prefixed(unprefixed: LockClient, prefix = ""): LockClient {
  if (prefix === "") return unprefixed;
  const { inspect, using, acquireAll } = unprefixed;
  return {
    ...unprefixed,
    acquire: (name, options) => unprefixed.acquire(prefix + name, options),
    release: (name, holding) => unprefixed.release(prefix + name, holding),
    ...(acquireAll && { acquireAll: (names) => acquireAll(names.map((name) => prefix + name)) }),
    ...(inspect && { inspect: (name) => inspect(prefix + name) }),
    ...(using && { using: (name, work, options) => using(prefix + name, work, options) }),
  };
}

function send(message: AgentMessage): void {
  if (process.connected) process.send?.(message);
}
