import { strategies } from "@holdfast/backends/bench/strategies";
import type { LockClient } from "@holdfast/backends/bench/strategy";
import { routeConnections } from "../network/routing.ts";
import type { Scenario } from "../scenario.ts";
import { scenarios } from "../scenarios.ts";
import type { AgentMessage, AgentQuestion } from "./agent.ts";
import { watchedClient } from "./watched-client.ts";

/**
 * The child process in which a strategy is measured: one strategy, one client, nothing else, so that
 * neither another library's compiled code nor the progress bar is part of the figure.
 */

let client: LockClient | undefined;
let scenario: Scenario | undefined;

/** Ctrl-C reaches the whole process group; the parent decides what an agent does about it. */
process.on("SIGINT", () => {});
/** The parent is gone, whatever the reason: an agent has no purpose of its own. */
process.on("disconnect", () => process.exit(0));
process.on("message", (question: AgentQuestion) => {
  answer(question).then(
    (value) => send({ value }),
    (error: unknown) => send({ error: error instanceof Error ? error.message : String(error) }),
  );
});

async function answer(question: AgentQuestion): Promise<unknown> {
  if (question.ask === "close") return client?.close();
  if (question.ask === "work") {
    const step = scenario?.work?.find(({ name }) => name === question.step);
    if (step === undefined || client === undefined) throw new Error(`no step ${question.step}`);
    return step(client, question.argument as never);
  }
  const { scenarioId, strategyId, target, routes, watch } = question;
  if (routes !== undefined) routeConnections(routes);
  const strategy = strategies.find(({ id }) => id === strategyId);
  if (strategy === undefined) throw new Error(`no strategy ${strategyId}`);
  scenario = scenarios.find(({ id }) => id === scenarioId);
  client = prefixed(await strategy.open(target), target.namePrefix);
  if (watch) client = watchedClient(client, strategyId, (locks) => send({ locks }));
  return undefined;
}

/** A client whose lock names all begin with `prefix`. */
function prefixed(unprefixed: LockClient, prefix = ""): LockClient {
  if (prefix === "") return unprefixed;
  const { inspect, using, acquireAll } = unprefixed;
  return {
    ...unprefixed,
    acquire: (name, options) => unprefixed.acquire(prefix + name, options),
    release: (name, holding) => unprefixed.release(prefix + name, holding),
    ...(acquireAll && { acquireAll: (names) => acquireAll(names.map((name) => prefix + name)) }),
    ...(inspect && { inspect: (name) => inspect(prefix + name) }),
    ...(using && { using: (name, work) => using(prefix + name, work) }),
  };
}

function send(message: AgentMessage): void {
  if (process.connected) process.send?.(message);
}
