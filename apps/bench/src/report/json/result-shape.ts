/** Returns what is wrong with the value of the field at `path`, if anything. */
type Check = (value: unknown, path: string) => string | undefined;

const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === "object" && value !== null && !Array.isArray(value);

function is(kind: string, isValid: (value: unknown) => boolean): Check {
  return (value, path) =>
    isValid(value) ? undefined : `${path} is ${value === undefined ? "missing" : `not ${kind}`}`;
}

const record = is("an object", isRecord);
const array = is("an array", Array.isArray);
const flag = is("a boolean", (value) => typeof value === "boolean");
const string = is("a string", (value) => typeof value === "string");
const number = is("a number", Number.isFinite);
const numberOrNull = orNull(number);

function orNull(check: Check): Check {
  return (value, path) => (value === null ? undefined : check(value, path));
}

function optional(check: Check): Check {
  return (value, path) => (value === undefined ? undefined : check(value, path));
}

function object(fields: Readonly<Record<string, Check>>): Check {
  return (value, path) =>
    record(value, path || "its content") ??
    Object.entries(fields)
      .map(([name, check]) => check(Object(value)[name], path ? `${path}.${name}` : name))
      .find(Boolean);
}

function arrayOf(check: Check): Check {
  return (value, path) =>
    array(value, path) ??
    (value as unknown[]).map((item, index) => check(item, `${path}[${index}]`)).find(Boolean);
}

function recordOf(check: Check): Check {
  return (value, path) =>
    record(value, path) ??
    Object.entries(Object(value))
      .map(([name, item]) => check(item, `${path}.${name}`))
      .find(Boolean);
}

const strings = arrayOf(string);

/** A field is required only if every version wrote it. */
const RUN = {
  machine: object({
    cpu: string,
    cores: number,
    memoryGib: number,
    os: string,
    loadBefore: number,
    pinnedCore: numberOrNull,
    serverPinned: orNull(flag),
  }),
  versions: record,
  complete: flag,
  latency: optional(object({ requestedMs: number, measuredMs: number })),
  commits: optional(object({ times: arrayOf(object({ id: string })) })),
};

const WAITS = { p50Ms: numberOrNull, p99Ms: numberOrNull, curveMs: arrayOf(numberOrNull) };
const WORKLOAD = object({
  ...RUN,
  startedAt: string,
  flags: strings,
  settings: object({
    processes: number,
    rate: number,
    holdMs: number,
    names: number,
    hot: number,
    hotPercent: number,
  }),
  seconds: number,
  rounds: number,
  waitMsMax: number,
  percentiles: arrayOf(number),
  rows: arrayOf(
    object({
      id: string,
      group: string,
      isPeer: flag,
      requests: number,
      failures: number,
      overlaps: number,
      ...WAITS,
      roundP99Ms: arrayOf(numberOrNull),
    }),
  ),
  ideal: optional(object(WAITS)),
  notMeasured: arrayOf(object({ id: string, why: string })),
  cleanup: optional(object({ notes: strings, failures: strings })),
  conclusion: object({ kind: string, text: string }),
});

const KEY = { strategy: string, scenario: string, variant: string };
const spreads = recordOf(object({ median: number, min: number, max: number, rounds: number }));
const SCENARIOS = object({
  ...RUN,
  notForGating: flag,
  results: arrayOf(
    object({ ...KEY, params: record, metrics: spreads, ratios: recordOf(spreads), values: record }),
  ),
  noise: arrayOf(object({ ...KEY, ratios: spreads, tooNoisy: strings })),
  cannot: arrayOf(object(KEY)),
  notMeasured: arrayOf(object({ ...KEY, why: string })),
  givenServers: optional(object({ urls: strings, failures: strings })),
});

/** Names the first field that keeps a parsed file from being shown as a result. */
export function problemOf(value: unknown): string | undefined {
  return (isRecord(value) && value["kind"] === "workload" ? WORKLOAD : SCENARIOS)(value, "");
}
