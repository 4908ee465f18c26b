import { GenericContainer } from "testcontainers";

/** A container with one published port, which is bound to loopback if the engine is local. */
export class LoopbackContainer extends GenericContainer {
  readonly #onCreated: (containerId: string) => void;

  constructor(image: string, onCreated: (containerId: string) => void) {
    super(image);
    this.#onCreated = onCreated;
  }

  publish(port: number, isEngineLocal: boolean): this {
    this.withExposedPorts({ container: port, host: port });
    if (isEngineLocal) {
      const binding = { HostIp: "127.0.0.1", HostPort: String(port) };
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
