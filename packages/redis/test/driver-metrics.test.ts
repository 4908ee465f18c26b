import { createRequire } from "node:module";
import { freePort, until } from "@holdfast/test-servers";
import { expect, onTestFinished, test } from "vitest";
import { redis } from "../src/index.ts";
import { faultOf, request } from "./requests.ts";

/** The registry that `OpenTelemetry.init()` of node-redis enables. That function cannot be undone. */
const { ClientRegistry } = createRequire(createRequire(import.meta.url).resolve("redis"))(
  "@redis/client/dist/lib/opentelemetry",
);

test.each(["redis+cluster://HOST", "redis+sentinel://HOST/main", "redis://HOST"])(
  "G-09 an outage of %s leaves no client in the metrics registry of node-redis",
  async (template) => {
    const url = template.replace("HOST", `127.0.0.1:${await freePort()}`);
    const failAndClose = async (): Promise<void> => {
      await using provider = redis({ url, driver: "redis", connectTimeoutMs: 300 });
      const fault = await faultOf(provider.tryAcquire(request("job")));
      expect(fault.code).toBe("BACKEND_UNAVAILABLE");
    };
    // The first use creates the one client that is kept as a template.
    await failAndClose();
    ClientRegistry.init();
    onTestFinished(() => ClientRegistry.reset());
    await failAndClose();
    await until("no client is left", () => [...ClientRegistry.instance.getAll()].length === 0);
  },
);
