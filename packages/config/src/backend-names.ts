import path from "node:path";
import { ConfigPath } from "./config-path.ts";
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
