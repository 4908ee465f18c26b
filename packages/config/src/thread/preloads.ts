/** One argument in `NODE_OPTIONS`. Double quotes protect spaces, and within them a backslash escapes a character. */
const ARGUMENT = /(?:"(?:\\.|[^"\\])*"|[^ "])+/g;
const PRELOAD_FLAG = /^(?:--require|--import|-r)(=|$)/;
/** Under Yarn Plug'n'Play, the worker cannot resolve any package without these files. */
const RESOLVER = /\.pnp\.(?:c?js|loader\.mjs)$/;

/** Removes the `--require` and `--import` flags from a value of `NODE_OPTIONS`. */
export function withoutPreloads(nodeOptions: string): string {
  const remaining: string[] = nodeOptions.match(ARGUMENT) ?? [];
  const kept: string[] = [];
  while (remaining.length > 0) {
    const flag = PRELOAD_FLAG.exec((remaining[0] as string).replaceAll('"', ""));
    const hasSeparateValue = flag?.[1] === "";
    const option = remaining.splice(0, hasSeparateValue ? 2 : 1).join(" ");
    if (flag === null || RESOLVER.test(option.replaceAll('"', ""))) kept.push(option);
  }
  return kept.join(" ");
}

/**
 * Calls `createWorker` while `NODE_OPTIONS` has no preloads. A preload that opens a port or starts an agent would
 * otherwise run a second time in the worker.
 *
 * The worker's `env` option is no alternative: with it, Node.js rejects process-wide flags such as `--use-openssl-ca`.
 */
export function hidingPreloads<Result>(createWorker: () => Result): Result {
  const { env } = process;
  const nodeOptions = env["NODE_OPTIONS"] ?? "";
  const filtered = withoutPreloads(nodeOptions);
  if (filtered === nodeOptions) return createWorker();
  env["NODE_OPTIONS"] = filtered;
  try {
    return createWorker();
  } finally {
    env["NODE_OPTIONS"] = nodeOptions;
  }
}
