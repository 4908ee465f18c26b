import { fixture } from "@holdfast/backends/etcd/fixture";
import { describeFaultEffects } from "./fault-effect-cases.ts";
import { etcdEffects } from "./fault-effects-etcd.ts";
import { EtcdProbeClient } from "./probe-client-etcd.ts";

describeFaultEffects({
  fixture,
  probeClient: EtcdProbeClient,
  ttlMsMax: 2_000,
  effects: etcdEffects,
});
