import { withPrefix } from "@holdfast/core";
import { redis } from "@holdfast/redis";

/** Opens a provider for a child process of the suite: a separate client of the same server. */
export async function open() {
  const url = process.env["HOLDFAST_TEST_REDIS_URL"];
  const prefix = process.env["HOLDFAST_TEST_NAME_PREFIX"];
  const driver = process.env["HOLDFAST_TEST_REDIS_DRIVER"];
  // The first acquire would load the driver, and the history would count that time as waiting for a free lock.
  await import(driver);
  const provider = redis({ url, driver });
  return prefix === undefined ? provider : withPrefix(provider, prefix);
}
