import { GenericContainer } from "testcontainers";
import type { ServerAddress } from "./launch-plan.ts";

/** A container with one published port, which is bound to loopback if the engine is local. */
export class LoopbackContainer extends GenericContainer {
  readonly #onCreated: (containerId: string) => void;

  constructor(image: string, onCreated: (containerId: string) => void) {
    super(image);
    this.#onCreated = onCreated;
  }

  publish(port: number, published: ServerAddress): this {
    this.withExposedPorts({ container: port, host: published.port });
    if (published.host === "127.0.0.1") {
      const binding = { HostIp: published.host, HostPort: String(published.port) };
      this.hostConfig.PortBindings = { [`${port}/tcp`]: [binding] };
    }
    return this;
  }

  /** Unlike `withNetworkAliases`, does not also attach the default network, which slows starts and stops. */
  join(networkName: string, alias: string): this {
    this.createOpts.NetworkingConfig = { EndpointsConfig: { [networkName]: { Aliases: [alias] } } };
    return this.withNetworkMode(networkName);
  }

  protected override containerCreated(containerId: string): Promise<void> {
    this.#onCreated(containerId);
    return Promise.resolve();
  }
}
