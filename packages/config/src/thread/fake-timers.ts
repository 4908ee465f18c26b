import type { Claim, LockProvider } from "@holdfast/core/provider";

/** The fake timers of Jest, Vitest and Sinon attach their clock to the functions that they replace. */
export function hasFakeTimers(): boolean {
  // biome-ignore lint/style/noRestrictedGlobals: this inspects the function and sets no timer
  return Object.hasOwn(setTimeout, "clock");
}

/**
 * Sends new requests to `local` while fake timers are installed, and otherwise to `threaded`. Both are instances of a
 * backend without a server. Fake time does not pass in the worker, and does not wait for its responses.
 */
export function localUnderFakeTimers(threaded: LockProvider, local: LockProvider): LockProvider {
  const localHolders = new Set<string>();
  const current = () => (hasFakeTimers() ? local : threaded) as Required<LockProvider>;
  const choose = ({ holderId }: Claim) => {
    if (hasFakeTimers()) localHolders.add(holderId);
    return current();
  };
  const ownerOf = ({ holderId }: Claim) => (localHolders.has(holderId) ? local : threaded);
  const { standby } = threaded;
  return {
    ...threaded,
    ...(standby && {
      standby: {
        cover: (request, schedule) => ownerOf(request).standby?.cover(request, schedule),
        uncover: (holderId) => standby.uncover(holderId),
        takeReports: (holderId) => standby.takeReports(holderId),
      },
    }),
    tryAcquire: (request) => choose(request).tryAcquire(request),
    renew: async (requests) => {
      if (localHolders.size === 0) return await threaded.renew(requests);
      return (await Promise.all(requests.map((each) => ownerOf(each).renew([each])))).flat();
    },
    release: (request) => {
      const owner = ownerOf(request);
      localHolders.delete(request.holderId);
      return owner.release(request);
    },
    onLoss: (listener) => {
      const subscriptions = [threaded, local].map((provider) => provider.onLoss?.(listener));
      return {
        [Symbol.dispose]: () => {
          for (const subscription of subscriptions) subscription?.[Symbol.dispose]();
        },
      };
    },
    [Symbol.asyncDispose]: async () => {
      await Promise.all([threaded, local].map((provider) => provider[Symbol.asyncDispose]()));
    },
    ...(local.enqueue && { enqueue: (request) => choose(request).enqueue(request) }),
    ...(local.watch && { watch: (name, onHint) => current().watch(name, onHint) }),
    ...(local.list && { list: (request) => current().list(request) }),
    ...(local.inspect && { inspect: (name) => current().inspect(name) }),
    ...(local.breakLock && { breakLock: (name, target) => current().breakLock(name, target) }),
  };
}
