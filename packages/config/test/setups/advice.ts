import type { Finding } from "@holdfast/core/provider";
import { expect } from "vitest";
import {
  type BackendOptions,
  type ConnectedLockManager,
  connectLocks,
  connectProvider,
} from "../../src/index.ts";

type Config = string | BackendOptions;
export type Call = (locks: ConnectedLockManager) => Promise<unknown>;

let nameCount = 0;

function takeLock(locks: ConnectedLockManager): Promise<unknown> {
  nameCount += 1;
  return locks.using(`advice/${nameCount}`, () => undefined);
}

/** Errors of a timeout would hide the advice, so the timeouts are long unless the configuration sets them. */
function withPatience(config: Config): BackendOptions {
  const options = typeof config === "string" ? { url: config } : config;
  return { commandTimeoutMs: 20_000, unavailableMs: 30_000, ...options };
}

/** Runs the call on new connections. Resolves with the message of its error, or with undefined if it succeeds. */
export async function errorOf(config: Config, call: Call = takeLock): Promise<string | undefined> {
  try {
    await using locks = await connectLocks(withPatience(config), { env: {} });
    await call(locks);
    return undefined;
  } catch (error) {
    return Object(error).message;
  }
}

export async function expectAdvice(config: Config, advice: string | RegExp): Promise<void> {
  expect((await errorOf(config)) ?? "the call succeeded").toMatch(advice);
}

export async function expectSuccess(config: Config): Promise<void> {
  expect(await errorOf(config)).toBeUndefined();
}

/** The findings of `doctor`, one per line, as `what: remedy`. */
export async function doctorOf(config: Config): Promise<string> {
  await using locks = await connectLocks(withPatience(config), { env: {} });
  const findings: readonly Finding[] = await locks.doctor();
  return findings.map(({ what, remedy }) => `${what}: ${remedy}`).join("\n");
}

/** The output of `holdfast schema`. */
export async function schemaOf(config: Config): Promise<string> {
  await using provider = (await connectProvider(config, { env: {} })).provider;
  return Object(provider).schema();
}
