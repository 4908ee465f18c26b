import { createCertificate } from "../harness/certificate.ts";
import { launchServer } from "../harness/launch-server.ts";
import type { EtcdOptions } from "./options.ts";
import { etcdPlan, soleMember, trustOf } from "./plan.ts";
import { EtcdServer } from "./server.ts";

/** Starts etcd on a random loopback port, and resolves when it is ready. */
export async function startEtcd(options: EtcdOptions = {}): Promise<EtcdServer> {
  const { tls } = options;
  const certificate = async () => (typeof tls === "object" ? tls : await createCertificate());
  const certificates = tls
    ? { server: await certificate(), client: await certificate() }
    : undefined;
  const launched = await launchServer(etcdPlan(options, soleMember(), certificates));
  return new EtcdServer(launched, certificates && trustOf(certificates));
}
