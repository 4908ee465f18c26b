import { randomBytes } from "node:crypto";
import { mkdirSync, mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { type ContainerRuntimeClient, getContainerRuntimeClient, Wait } from "testcontainers";
import { sharedNetwork } from "./container-network.ts";
import { guardExit } from "./exit-guard.ts";
import { freePort } from "./free-port.ts";
import type { LaunchPlan, ServerAddress, ServerLocation } from "./launch-plan.ts";
import type { LaunchedServer, RestartOptions } from "./launched-server.ts";
import { LoopbackContainer } from "./loopback-container.ts";
import { forwardPort, type PortForwarder } from "./port-forwarder.ts";
import { removeAtExit } from "./remove-at-exit.ts";
import { until } from "./until.ts";

const LOCATION: Omit<ServerLocation, "port"> = {
  host: "0.0.0.0",
  dataDir: "/holdfast/data",
  filesDir: "/holdfast/files",
  cacheDir: "/holdfast/cache",
};
/** The Docker volume that all containers mount as their `cacheDir`. */
const CACHE_VOLUME = "holdfast-test-servers";
/** Accessible to the image's user, which differs between images. */
const FILE_MODE = 0o644;
const DATA_MODE = 0o777;
const READY_TIMEOUT_MS = 60_000;
const PORT_TRY_COUNT_MAX = 5;
const LOG_LINE_COUNT_MAX = 20;
const LOOPBACK = "127.0.0.1";

/** Starts a server in a new container. */
export async function launchContainerServer(plan: LaunchPlan): Promise<LaunchedServer> {
  const client = await getContainerRuntimeClient();
  for (let tryCount = 1; ; tryCount += 1) {
    const port = await freePort();
    const server = new ContainerServer(plan, client, {
      port,
      published: await publishedAddress(client, port),
    });
    try {
      await server.create();
      return server;
    } catch (cause) {
      await server.stop();
      if (!isPortTaken(cause) || tryCount === PORT_TRY_COUNT_MAX) throw cause;
    }
  }
}

/**
 * Where the engine publishes the port of a server that clients expect on loopback at `port`. The engine's host is
 * another address if the engine is remote, or if this process is itself in a container.
 */
async function publishedAddress(
  client: ContainerRuntimeClient,
  port: number,
): Promise<ServerAddress> {
  const { host } = client.info.containerRuntime;
  if (host === "localhost" || host === LOOPBACK) return { host: LOOPBACK, port };
  // A different port, because the engine listens on all interfaces and may share this network namespace.
  return { host, port: await freePort() };
}

function isPortTaken(cause: unknown): boolean {
  return /already allocated|already in use/.test(String(cause));
}

type Container = ReturnType<ContainerRuntimeClient["container"]["getById"]>;

class ContainerServer implements LaunchedServer {
  readonly source = "docker";
  /** The data is inside the container. */
  readonly dataDir: undefined;
  readonly address: ServerAddress;
  readonly peerAddress: ServerAddress;
  readonly #plan: LaunchPlan;
  readonly #client: ContainerRuntimeClient;
  readonly #published: ServerAddress;
  #forwarder: PortForwarder | undefined;
  #unguard: () => void = () => undefined;
  #container: Container | undefined;
  #pid: number | undefined;

  constructor(
    plan: LaunchPlan,
    client: ContainerRuntimeClient,
    { port, published }: { port: number; published: ServerAddress },
  ) {
    this.#plan = plan;
    this.#client = client;
    this.#published = published;
    // Always loopback, because the tests' certificates and proxies assume that address.
    this.address = { host: LOOPBACK, port };
    const alias = `${plan.kind.name}-${randomBytes(6).toString("hex")}`;
    // A unique port prevents peers from mistaking this container for a stopped one that had the same IP address.
    this.peerAddress = { host: alias, port };
  }

  /** The process id on the Docker host. */
  get pid(): number | undefined {
    return this.#pid;
  }

  async create(): Promise<void> {
    const network = await sharedNetwork(this.#client);
    this.#unguard = guardExit(() => {
      if (this.#container)
        removeAtExit(this.#client, `/containers/${this.#container.id}?force=1&v=1`);
    });
    // Testcontainers creates a directory only as a copy of a local one.
    using parent = mkdtempDisposableSync(path.join(tmpdir(), "holdfast-container-"));
    mkdirSync(path.join(parent.path, path.posix.basename(LOCATION.dataDir)));
    const target = path.posix.dirname(LOCATION.dataDir);
    let exitError: Error | undefined;
    const onCreated = (containerId: string): void => {
      const container = this.#client.container.getById(containerId);
      this.#container = container;
      // Testcontainers removes a container that fails to start, so its log must be read first.
      container
        .wait({ condition: "next-exit" })
        .then(async () => {
          exitError = await this.#exitError(container);
        })
        .catch(() => undefined);
    };
    try {
      await this.#describe(network, onCreated)
        .withCopyDirectoriesToContainer([{ source: parent.path, target, mode: DATA_MODE }])
        .start();
    } catch (cause) {
      this.#container = undefined;
      throw isPortTaken(cause) ? cause : (exitError ?? cause);
    }
    await this.#awaitReady();
  }

  async kill(): Promise<void> {
    this.#pid = undefined;
    const container = this.#container;
    if (container !== undefined && (await container.inspect()).State.Running) {
      await container.kill({ signal: "SIGKILL" });
      await container.wait({ condition: "not-running" });
    }
    // The port of a server that is down refuses connections.
    await this.#forwarder?.close();
  }

  async pause(): Promise<void> {
    const container = this.#existing();
    // Uses SIGSTOP because a container paused by Docker must be unpaused before it can be killed.
    await container.kill({ signal: "SIGSTOP" });
    await signalOthers(container, "STOP");
    await until("the server is paused", () => isPaused(container));
  }

  async resume(): Promise<void> {
    await signalOthers(this.#existing(), "CONT");
    await this.#existing().kill({ signal: "SIGCONT" });
  }

  async restart(options: RestartOptions): Promise<void> {
    const container = this.#existing();
    await this.kill();
    if (options.keepData) {
      await container.start();
      await this.#awaitReady();
    } else {
      await this.stop();
      await this.create();
    }
  }

  async stop(): Promise<void> {
    const container = this.#container;
    this.#container = undefined;
    this.#pid = undefined;
    await this.#forwarder?.close();
    await container?.remove({ force: true, v: true });
    this.#unguard();
  }

  async #awaitReady(): Promise<void> {
    const container = this.#existing();
    if (this.#published.host !== LOOPBACK) {
      this.#forwarder = await forwardPort(this.address.port, this.#published);
    }
    let hasExited = false;
    await until(
      `${this.#plan.kind.name} on port ${this.address.port} is ready`,
      async () => {
        if (await this.#isReady()) return true;
        hasExited = !(await container.inspect()).State.Running;
        return hasExited;
      },
      READY_TIMEOUT_MS,
    );
    if (hasExited) throw await this.#exitError(container);
    this.#pid = (await container.inspect()).State.Pid;
  }

  #describe(networkName: string, onCreated: (containerId: string) => void): LoopbackContainer {
    const { kind, files, command } = this.#plan;
    const { port } = this.address;
    const container = new LoopbackContainer(kind.image, onCreated);
    const contents = Object.entries(files).map(([name, content]) => {
      return { content, target: `${LOCATION.filesDir}/${name}`, mode: FILE_MODE };
    });
    const [program = "", ...args] = command({ ...LOCATION, port }, kind.binary);
    return (
      container
        .publish(port, this.#published)
        // The image's entry point would require its own configuration, or switch to another user.
        .withEntrypoint([program])
        .withCommand(args)
        .withBindMounts([{ source: CACHE_VOLUME, target: LOCATION.cacheDir }])
        .join(networkName, this.peerAddress.host)
        .withCopyContentToContainer(contents)
        // Disables Testcontainers' wait strategy: `plan.isReady` is polled after every start and restart.
        .withWaitStrategy(Wait.forAll([]))
    );
  }

  async #exitError(container: Container): Promise<Error> {
    const log = await container.logs({ stdout: true, stderr: true, tail: LOG_LINE_COUNT_MAX });
    return new Error(`${this.#plan.kind.name} exited during startup:\n${log.toString("utf8")}`);
  }

  async #isReady(): Promise<boolean> {
    try {
      return await this.#plan.isReady({ ...this.address, pid: undefined });
    } catch {
      return false;
    }
  }

  #existing(): Container {
    if (this.#container === undefined) throw new Error("The server has been stopped permanently");
    return this.#container;
  }
}

/** Docker signals only PID 1, so this runs `kill` in the container to signal the other processes. */
async function signalOthers(container: Container, signal: "STOP" | "CONT"): Promise<void> {
  const states = await processStates(container);
  if (states.length === 1) return;
  const exec = await container.exec({ Cmd: ["sh", "-c", `kill -s ${signal} -- -1`] });
  await exec.start({});
  await until("the signal is sent", async () => !(await exec.inspect()).Running);
}

/** Whether the engine lists all processes of the container as stopped. */
async function isPaused(container: Container): Promise<boolean> {
  const states = await processStates(container);
  return states.length > 0 && states.every((state) => state.startsWith("T"));
}

async function processStates(container: Container): Promise<readonly string[]> {
  const { Processes: processes } = await container.top({ ps_args: "-o pid,stat" });
  return processes.map(([, state = ""]) => state);
}
