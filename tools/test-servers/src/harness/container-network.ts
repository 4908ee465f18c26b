import { randomBytes } from "node:crypto";
import type { ContainerRuntimeClient } from "testcontainers";

const LABEL = "holdfast.test-servers";

let network: Promise<string> | undefined;

/**
 * Returns the name of the network on which containers reach each other by alias. All processes share it, and it is
 * kept between runs, because creating and removing a network takes about as long as starting a container.
 */
export function sharedNetwork(client: ContainerRuntimeClient): Promise<string> {
  network ??= findOrCreate(client).catch((error: unknown) => {
    network = undefined;
    throw error;
  });
  return network;
}

async function findOrCreate({ container: { dockerode } }: ContainerRuntimeClient): Promise<string> {
  const [existing] = await dockerode.listNetworks({ filters: { label: [LABEL] } });
  if (existing !== undefined) return existing.Name;
  // Some engines let concurrent processes create networks with one name, and then reject that name as ambiguous.
  const name = `holdfast-test-servers-${randomBytes(4).toString("hex")}`;
  await dockerode.createNetwork({ Name: name, Labels: { [LABEL]: "" } });
  return name;
}
