import { kubernetes } from "@holdfast/kubernetes";

/**
 * Uses the credentials that the parent's driver has read. The driver takes no part in requests, and importing it costs
 * seconds of CPU time, which on a busy machine can exceed the time limit for a child's start.
 */
export async function open() {
  const { server, credentials } = JSON.parse(process.env["HOLDFAST_TEST_ACCESS"] ?? "");
  const client = {
    getCurrentCluster: () => ({ server }),
    applyToHTTPSOptions: async (request) => void Object.assign(request, credentials),
  };
  return kubernetes({ ...JSON.parse(process.env["HOLDFAST_TEST_OPTIONS"] ?? ""), client });
}
