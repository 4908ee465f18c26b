import path from "node:path";
import { UsageError } from "@holdfast/command-line";
import { readList } from "../cli/flag-values.ts";
import { messageOf } from "../method/rounds.ts";
import { ClientProcess } from "./client-process.ts";
import { printable } from "./error-text.ts";
import type { BackendFacts, UserSource } from "./open-client.ts";

/** A backend that the command line names. `id` and `about` have no secrets. */
export interface UserBackend extends BackendFacts {
  readonly id: string;
  readonly about: string;
  readonly source: UserSource;
}

type Flags = Readonly<Partial<Record<"url" | "config" | "backend", unknown>>>;

/** No configuration has this backend, so the error lists those that it has. */
const UNNAMED = "\0";
/** Loading a driver can take this long on a busy machine. */
const LOAD_MS = 30_000;

/** The folder in which the user typed the command. npm runs its scripts in the clone instead. */
export function typedFolder(): string {
  const { INIT_CWD: folder, npm_lifecycle_event: script } = process.env;
  return (script?.startsWith("bench") && folder) || process.cwd();
}

/** Reads `--url`, `--config` and `--backend`. A {@link UsageError} never echoes a URL. */
export function readUserSources({ url = [], config, backend }: Flags): readonly UserSource[] {
  const urls = [url].flat().map((value, index, all) => {
    if (typeof value !== "string" || !value.includes(":")) {
      throw new UsageError(`--url takes the URL of a backend; value ${index + 1} is not a URL`);
    }
    if (all.indexOf(value) < index) throw new UsageError(`--url has URL ${index + 1} twice`);
    return { cwd: typedFolder(), url: holdfastUrlOf(value) };
  });
  if (config === undefined) {
    if (backend === undefined) return urls;
    throw new UsageError(
      "--backend needs --config; --strategies selects the benchmark's own servers",
    );
  }
  if (typeof config !== "string") throw new UsageError("--config takes the path of one file");
  const configFile = path.resolve(typedFolder(), config);
  const names = [...new Set(readList(backend ?? []))];
  const configured = (names.length === 0 ? [UNNAMED] : names).map((name) => ({
    cwd: path.dirname(configFile),
    configFile,
    backend: name,
  }));
  return [...urls, ...configured];
}

/** Validates and names the backends without contacting them. Throws a {@link UsageError}. */
export async function describeUserBackends(
  sources: readonly UserSource[],
): Promise<readonly UserBackend[]> {
  if (sources.length === 0) return [];
  const names = sources.map((source) => ("url" in source ? schemeOf(source.url) : source.backend));
  const reader = new ClientProcess();
  const backends: UserBackend[] = [];
  try {
    for (const [index, source] of sources.entries()) {
      const facts = await reader.run("describe", source, LOAD_MS).catch((error: unknown) => {
        throw new UsageError(problemOf(source, index + 1, messageOf(error)));
      });
      const name = names[index] ?? "";
      const isUnique = names.indexOf(name) === names.lastIndexOf(name);
      const id = printable(isUnique ? name : `${name} #${index + 1}`);
      const about = printable(facts.location.replace(/ \(default prefix\)|, default prefix/g, ""));
      backends.push({ ...facts, id, about, source });
    }
  } finally {
    await reader.stop();
  }
  return backends;
}

function problemOf(source: UserSource, position: number, message: string): string {
  if ("url" in source) return `--url number ${position}: ${message}`;
  const names = /: backends: .* is not a backend; expected one of ([^;]*)/.exec(message)?.[1];
  if (names === undefined) return `--config: ${message}`;
  return source.backend === UNNAMED
    ? `--config needs --backend, because a file can also name production servers; choose from ${names}`
    : `--backend: ${message}`;
}

export function schemeOf(url: string): string {
  return /[a-z][a-z\d+.-]*(?=:)/i.exec(url)?.[0].toLowerCase() ?? "url";
}

/** The scenarios accept the HTTP address of an etcd server. */
function holdfastUrlOf(url: string): string {
  const [, tls, host, port] = /^http(s?):\/\/([^/]+?)(:\d+)?\/?$/.exec(url) ?? [];
  return host === undefined ? url : `etcd${tls}://${host}${port ?? ":443"}`;
}
