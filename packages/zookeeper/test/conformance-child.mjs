import { zookeeper } from "@holdfast/zookeeper";

/** Opens a provider for a child process of the suite. */
export async function open() {
  return zookeeper({ hosts: process.env["HOLDFAST_TEST_ZOOKEEPER_HOSTS"] });
}
