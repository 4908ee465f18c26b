import type { HistoryEvent, Operation, Phase } from "../src/history-event.ts";

const FIELDS =
  /^(?<ms>[\d.]+) (?:(?<process>[\w-]+):)?(?<hold>[\w-]+) (?<operation>\w+) (?<phase>\w+)(?<rest>.*)$/;

/**
 * Parses a history with one event per line, such as `12.5 a acquire ok token=3 until=300`. Times are in milliseconds,
 * and the lock is named `lock`. Each hold has its own process, unless it has a `process:` prefix.
 */
export function history(lines: string): readonly HistoryEvent[] {
  return lines
    .trim()
    .split("\n")
    .map((line) => eventOf(line.trim()));
}

function eventOf(line: string): HistoryEvent {
  const found = FIELDS.exec(line)?.groups;
  if (found === undefined) throw new Error(`invalid event: ${line}`);
  const { ms = "", hold = "", process = hold, operation, phase, rest = "" } = found;
  const given = new Map([...rest.matchAll(/(\w+)=(\S+)/g)].map(([, key, value]) => [key, value]));
  const keys = ["token", "until", "ttl", "least", "units", "most", "value", "detail"];
  const [token, until, ttl, least, units, most, value, detail] = keys.map((key) => given.get(key));
  return {
    atNs: Number(ms) * 1e6,
    process,
    client: process,
    hold,
    name: "lock",
    operation: operation as Operation,
    phase: phase as Phase,
    ...(token === undefined ? {} : { token }),
    ...(ttl === undefined ? {} : { ttlMs: Number(ttl) }),
    ...(least === undefined ? {} : { minHoldMs: Number(least) }),
    ...(units === undefined ? {} : { units: Number(units) }),
    ...(most === undefined ? {} : { atMost: Number(most) }),
    ...(until === undefined ? {} : { validUntilNs: Number(until) * 1e6 }),
    ...(value === undefined ? {} : { value: Number(value) }),
    ...(given.has("wait") ? { waitMs: Number(given.get("wait")) } : {}),
    ...(given.has("set") ? { setSize: Number(given.get("set")) } : {}),
    ...(detail === undefined ? {} : { detail }),
  };
}
