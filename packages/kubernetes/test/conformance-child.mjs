import { kubernetes } from "@holdfast/kubernetes";

export async function open() {
  return kubernetes(JSON.parse(process.env["HOLDFAST_TEST_OPTIONS"] ?? ""));
}
