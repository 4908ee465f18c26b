import { redlock } from "@holdfast/redlock";

/** Opens a provider for a child process of the suite: separate clients of the same servers. */
export async function open() {
  const urls = process.env["HOLDFAST_TEST_REDIS_URLS"]?.split(",");
  const driver = process.env["HOLDFAST_TEST_REDIS_DRIVER"];
  // On a busy machine, loading the driver can take longer than the member timeout.
  await import(driver ?? "ioredis");
  return redlock({ urls, driver, restartGuardMs: 0, memberTimeoutMs: 1_000 });
}
