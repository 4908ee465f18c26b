/**
 * Uses a custom provider (`http-provider.ts`) with a simulated third-party service
 * (`lease-service.ts`). The example's test runs the conformance suite against the provider.
 *
 * Prints:
 *   first holds orders/42
 *   second is refused
 *   second holds orders/42, with a larger token: true
 */
import { createLocks } from "@holdfast/core";
import { httpProvider } from "./http-provider.ts";
import { LeaseService } from "./lease-service.ts";

const service = new LeaseService();
const { host, port } = await service.listen();
const url = `http://${host}:${port}`;

const first = createLocks({ provider: httpProvider(url) });
const second = createLocks({ provider: httpProvider(url) });

const lease = await first.acquire("orders/42");
console.log(`first holds ${lease.name}`);
if ((await second.tryAcquire(lease.name)) === undefined) console.log("second is refused");
await lease.release();

await second.using(lease.name, ({ fencingToken }) => {
  const isLarger = fencingToken > lease.fencingToken;
  console.log(`second holds ${lease.name}, with a larger token: ${isLarger}`);
});

await first.close();
await second.close();
await service.close();
