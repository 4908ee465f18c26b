import type { BackendFixture, Deployment } from "../../tools/backends/dist/index.js";

type StartOptions = NonNullable<Parameters<BackendFixture["start"]>[0]>;

/** Starting servers takes most of the CPU time of these tests, and would delay the running ones. */
const STARTING_COUNT_MAX = 2;

const turns: Promise<unknown>[] = Array(STARTING_COUNT_MAX).fill(Promise.resolve());
const shared = new Map<BackendFixture, Promise<Deployment>>();

/** Starts servers for one test. */
export function startDeployment(
  fixture: BackendFixture,
  options: StartOptions = {},
): Promise<Deployment> {
  const starting = Promise.resolve(turns.shift()).then(() =>
    fixture.start({ purpose: "outage", ...options }),
  );
  turns.push(starting.catch(() => {}));
  return starting;
}

/**
 * Returns servers for a test that changes only its own proxies. They are shared, unless the servers have to announce
 * the address of a proxy. Call `stopSharedDeployments` after all tests.
 */
export async function deploymentBehindProxies(
  fixture: BackendFixture,
  own: (resource: AsyncDisposable) => void,
): Promise<Deployment> {
  if (fixture.outages?.announce !== undefined) {
    const deployment = await startDeployment(fixture);
    own(deployment);
    return deployment;
  }
  const deployment = shared.get(fixture) ?? startDeployment(fixture);
  shared.set(fixture, deployment);
  return await deployment;
}

export async function stopSharedDeployments(): Promise<void> {
  const deployments = [...shared.values()];
  shared.clear();
  await Promise.allSettled(deployments.map(async (one) => (await one)[Symbol.asyncDispose]()));
}
