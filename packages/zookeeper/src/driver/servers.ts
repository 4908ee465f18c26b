import dns, { type LookupAddress } from "node:dns";
import type { LookupFunction } from "node:net";
import { permissionFault, startPatientTimer } from "@holdfast/core/provider";
import { Failure, transient } from "../protocol/faults.ts";
import type { Server, Settings } from "../zookeeper-options.ts";

/** One of the servers behind a configured host. It is also valid as the options of `net.connect`. */
export interface ResolvedServer extends Server {
  readonly lookup: LookupFunction;
}

/**
 * Finds the servers behind a host, because one DNS name can list a whole ensemble. Each server gets at most one address
 * of each family, so that Node.js can still fall back from IPv6 to IPv4 within one connection attempt.
 */
export async function resolveHost(
  host: Server,
  settings: Settings,
): Promise<readonly ResolvedServer[]> {
  const records = await lookUp(host, settings);
  const families = [...new Set(records.map(({ family }) => family))].map((family) => {
    const addresses = records.flatMap((each) => (each.family === family ? each.address : []));
    // Resolvers can rotate their records, which would defeat the rotation of the servers.
    return [...new Set(addresses)].sort().map((address) => ({ address, family }));
  });
  const count = Math.max(...families.map(({ length }) => length));
  return Array.from({ length: count }, (_, at) => {
    const own = families.flatMap((family) => family[at] ?? []);
    const first = own[0] as LookupAddress;
    const lookup: LookupFunction = (_name, { all }, done) =>
      all
        ? process.nextTick(done, null, own)
        : process.nextTick(done, null, first.address, first.family);
    const address = count === 1 ? host.address : `${host.address} at ${first.address}`;
    return { ...host, address, lookup };
  });
}

/** The part of `connectTimeoutMs` that each configured host gets. */
export function hostTimeoutMs({ servers, connectTimeoutMs }: Settings): number {
  return Math.ceil(connectTimeoutMs / servers.length);
}

function lookUp({ host, address }: Server, settings: Settings): Promise<LookupAddress[]> {
  return new Promise((resolve, reject) => {
    const fail = (reason: string): void => {
      const text = "the host name could not be resolved; check the address and the DNS servers";
      reject(new Failure({ ...transient(reason, text), address }));
    };
    const timeoutMs = Math.max(hostTimeoutMs(settings), settings.commandTimeoutMs);
    const timer = startPatientTimer(settings.clock, timeoutMs, () => fail("TIMEOUT"), {
      ref: false,
    });
    dns.lookup(host, { all: true }, (error, records) => {
      timer.cancel();
      const denial = permissionFault(error);
      if (denial !== undefined) reject(new Failure({ ...denial, address }));
      else if (error || records.length === 0) fail(error?.code ?? "ENOTFOUND");
      else resolve(records);
    });
  });
}
