import type { BackendFixture, Deployment } from "@holdfast/backends";
import type { ChaosDeployment, Member } from "@holdfast/backends/chaos/fault";
import { clockShim, findServer, ServerClock, startFaultProxy } from "@holdfast/test-servers";
import { abridged } from "./abridged.ts";

/** Starts a backend for a chaos run, with a fault proxy in front of each server in its URL. */
export async function deploy<Started extends Deployment>(
  fixture: BackendFixture<Started>,
): Promise<ChaosDeployment<Started>> {
  const { id: backend, chaos: profile = {} } = fixture;
  const obstacle = await clockObstacleOf(fixture);
  const clocks: (ServerClock | undefined)[] = [];
  const newClock = (): ServerClock | undefined => {
    clocks.push(obstacle === undefined ? new ServerClock() : undefined);
    return clocks.at(-1);
  };
  const started = await fixture.start({ purpose: "chaos", newClock });
  const members: Member<Started["servers"][number]>[] = [];
  let { url } = started;
  for (const server of profile.isDirect ? [] : started.servers) {
    const address = `${server.address.host}:${server.address.port}`;
    if (!url.includes(address)) continue;
    const proxy = await startFaultProxy({ target: server.address });
    members.push({ server, proxy });
    url = url.replace(address, `${proxy.host}:${proxy.port}`);
  }
  return {
    ...started,
    backend,
    profile,
    url,
    members,
    clockObstacle: clocks.length > 0 ? obstacle : undefined,
    ready: async () => await started.ready?.(),
    leftovers: async () =>
      abridged([...((await started.leftovers?.()) ?? []), ...members.flatMap(openConnections)]),
    async [Symbol.asyncDispose]() {
      await Promise.all(members.map(({ proxy }) => proxy.close()));
      await started[Symbol.asyncDispose]();
      for (const clock of clocks) clock?.[Symbol.dispose]();
    },
  };
}

async function clockObstacleOf({
  programs,
}: Pick<BackendFixture, "programs">): Promise<string | undefined> {
  for (const program of programs) {
    const found = await findServer(program, { isLocalOnly: true });
    if (!found.available) return "the server is not a local program";
  }
  const shim = clockShim();
  return shim.available ? undefined : shim.explanation;
}

function openConnections({ proxy: { connections, port } }: Member): readonly string[] {
  return connections === 0 ? [] : [`${connections} connections through the proxy ${port}`];
}
