import { dynamodb } from "@holdfast/dynamodb";

export async function open() {
  const provider = dynamodb(JSON.parse(process.env["HOLDFAST_TEST_OPTIONS"] ?? ""));
  // Load the SDK now, so that the time does not count as waiting for a lock.
  await provider.ping();
  return provider;
}
