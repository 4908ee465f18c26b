import { fixture } from "@holdfast/backends/postgres/fixture";
import { describeFaultEffects } from "./fault-effect-cases.ts";
import { postgresEffects } from "./fault-effects-postgres.ts";
import { PostgresProbeClient } from "./probe-client-postgres.ts";

describeFaultEffects({
  fixture,
  probeClient: PostgresProbeClient,
  ttlMsMax: 1_000,
  effects: postgresEffects,
});
