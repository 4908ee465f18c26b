import path from "node:path";
import { ConfigPath } from "./config-path.ts";
import type { ConnectOptions } from "./connect-options.ts";
import { Connection } from "./connection.ts";
import type { BackendPlan } from "./plan/backend-plan.ts";
import { planConfig } from "./plan/config-plan.ts";
import { Secrets } from "./secrets.ts";
import { namedSource } from "./source/config-source.ts";

/** Lists the backends of a configuration file without loading them. For the benchmark; not published. Rejects with CONFIG_INVALID. */
export async function backendNamesIn(configFile: string): Promise<readonly string[]> {
  const cwd = path.dirname(configFile);
  const optionPath = new ConfigPath("configFile", new Secrets());
  const { given, configPath, folder } = await namedSource(configFile, {
    input: undefined,
    cwd,
    optionPath,
  });
  const plan = planConfig(given, {
    configPath,
    env: process.env,
    baseFolder: folder,
    schemes: undefined,
    cwd,
  });
  return [...plan.backends.keys()];
}

/** Returns what the selected backend passes to its driver, including secrets. For the benchmark; not published. */
export async function driverSettingsOf(
  input: string | undefined,
  options: ConnectOptions,
): Promise<{ readonly url: string; readonly tls: object | undefined }> {
  const { plan, name } = await Connection.read(input, options);
  const backend = plan.backends.get(name) as BackendPlan;
  return { url: backend.url, tls: backend.options["tls"] as object | undefined };
}
