/** The values of `HOLDFAST_SERVERS`. `auto` tries Docker and then local programs. */
export type ServerSetting = "auto" | "docker" | "local" | "none";

const SETTINGS: readonly ServerSetting[] = ["auto", "docker", "local", "none"];

/** Reads `HOLDFAST_SERVERS`; unset and empty mean `auto`. */
export function readServerSetting(environment: NodeJS.ProcessEnv = process.env): ServerSetting {
  const text = environment["HOLDFAST_SERVERS"] || "auto";
  const setting = SETTINGS.find((known) => known === text);
  if (setting === undefined) {
    throw new RangeError(`HOLDFAST_SERVERS is ${text}, expected one of ${SETTINGS.join(", ")}`);
  }
  return setting;
}
