import type { ServerAddress } from "@holdfast/test-servers";
import { afterAll, expect, test } from "vitest";
import { FILES } from "./certificates.ts";
import { type Attempt, Runtime } from "./runtime.ts";
import { startTap } from "./tap.ts";

/**
 * - `plain`, `encrypted`: the lock is taken over such connections.
 * - `refused`: `CONFIG_INVALID`, or a `TypeError` from a factory, with the name of the row's first parameter.
 * - `foreign`: refused by `connectLocks`, because it selects a server, a login or TLS, and ignored by the factory.
 * - A pattern: the call fails with a matching `CODE: message`.
 */
type Outcome = "plain" | "encrypted" | "refused" | "foreign" | RegExp;

/** A query or a whole URL, in which `<PORT>` and the keys of `FILES` are replaced, then its outcome and further options. */
export type Row = readonly [url: string, outcome: Outcome, options?: object];

interface Target {
  /** The URL to which queries are appended. */
  readonly base: string;
  readonly server: () => ServerAddress;
  /** The adapter's function. If set, every query also runs through it. */
  readonly factory?: string;
  /** Further environment variables. */
  readonly env?: object;
}

/** Returns a row for each of the queries, which are separated by white space. */
export function rowsOf(outcome: Outcome, queries: string): readonly Row[] {
  return queries
    .trim()
    .split(/\s+/)
    .map((query) => [query, outcome]);
}

export function testRows(target: Target, rows: readonly Row[]): void {
  const runtime = new Runtime();
  afterAll(() => runtime.stop());
  for (const [text, outcome, options = {}] of rows) {
    const given = Object.entries(options).map(([key, value]) =>
      typeof value === "object" ? `${key}.${Object.keys(value).join("+")}` : `${key} ${value}`,
    );
    test(`${[text, ...given].join(" with ")} is ${outcome}`, async () => {
      const isQuery = !/^[\w+:.]+:(\/\/|<PORT>|$)/.test(text);
      const url = isQuery ? `${target.base}${target.base.includes("?") ? "&" : "?"}${text}` : text;
      const config = { url, ...options };
      expect(await outcomeOf(runtime, target, { config })).toMatch(patternOf(outcome, text));
      const { factory } = target;
      if (!isQuery || factory === undefined) return;
      expect(await outcomeOf(runtime, target, { config, factory })).toMatch(
        patternOf(outcome === "foreign" ? "plain" : outcome, text),
      );
    });
  }
}

function patternOf(outcome: Outcome, query: string): RegExp {
  if (outcome instanceof RegExp) return outcome;
  if (outcome === "plain" || outcome === "encrypted") return new RegExp(`^${outcome}$`);
  return new RegExp(`^(CONFIG_INVALID|TypeError): .*\\b${/[\w.-]+/.exec(query)}\\b`, "i");
}

async function outcomeOf(
  runtime: Runtime,
  { server, env }: Target,
  { config, ...attempt }: Attempt,
): Promise<string> {
  await using tap = await startTap(server());
  const values: typeof FILES = { ...FILES, PORT: String(tap.port) };
  const text = JSON.stringify({ commandTimeoutMs: 20_000, ...config });
  const filled = JSON.parse(text.replaceAll(/<([A-Z]+)>/g, (_, key) => values[key] ?? ""));
  const error = await runtime.errorOf({ ...attempt, config: filled }, env);
  return error ?? (tap.isEncrypted() ? "encrypted" : "plain");
}
