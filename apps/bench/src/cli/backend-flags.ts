import path from "node:path";
import { UsageError } from "@holdfast/command-line";
import type { UserSource } from "../workload/open-client.ts";
import { readList } from "./flag-values.ts";

type Flags = Readonly<Partial<Record<"url" | "config" | "backend", unknown>>>;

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
  const configured = (names.length === 0 ? [undefined] : names).map((name) => ({
    cwd: path.dirname(configFile),
    configFile,
    backend: name,
  }));
  return [...urls, ...configured];
}

/** The scenarios accept the HTTP address of an etcd server. */
function holdfastUrlOf(url: string): string {
  const [, tls, host, port] = /^http(s?):\/\/([^/]+?)(:\d+)?\/?$/.exec(url) ?? [];
  return host === undefined ? url : `etcd${tls}://${host}${port ?? ":443"}`;
}
