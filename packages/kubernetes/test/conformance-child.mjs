// On a busy machine, loading the driver at the first request could exceed the connect timeout.
import "@kubernetes/client-node";
import { kubernetes } from "@holdfast/kubernetes";

export async function open() {
  return kubernetes(JSON.parse(process.env["HOLDFAST_TEST_OPTIONS"] ?? ""));
}
