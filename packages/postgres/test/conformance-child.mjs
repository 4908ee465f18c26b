import { postgres } from "@holdfast/postgres";

/** Opens a provider for a child process of the suite: the same server, without the proxy. */
export async function open() {
  return postgres({ url: process.env["HOLDFAST_TEST_POSTGRES_URL"] });
}
