import { type LockProvider, quorum } from "@holdfast/core";
import type { Host } from "../world/host.ts";
import type { BackendParts, Server } from "./backend.ts";
import { delegate } from "./delegate.ts";

/** The providers of one client's quorum, in the same order as their servers. */
export interface QuorumParts extends BackendParts {
  readonly servers: readonly Server[];
  readonly providers: readonly LockProvider[];
}

/** Creates one client's quorum, with every member audited. */
export function accessToQuorum(host: Host, parts: QuorumParts): LockProvider {
  const { world, scenario, observer, sabotage, servers, providers } = parts;
  const members = providers.map((provider, index) => {
    const server = servers[index];
    return server === undefined
      ? provider
      : audited(provider, { server, index, observer, sabotage });
  });
  const options = {
    ttlMsMax: scenario.ttlMsMax,
    random: world.random(`quorum of ${host.name}`),
    ...sabotage.quorum,
  };
  return scenario.fencing
    ? quorum(members, options)
    : quorum(members, { ...options, fencing: false });
}

interface MemberParts extends Pick<BackendParts, "observer" | "sabotage"> {
  readonly server: Server;
  readonly index: number;
}

/** Audits both the provider, which gets releases, and its `asMember` provider, which gets acquires and renewals. */
function audited(
  provider: LockProvider,
  { server, index, observer, sabotage }: MemberParts,
): LockProvider {
  let isClosed = false;
  const expectOpen = (request: string): void => {
    if (isClosed)
      observer.violate("closed", `${request} goes to ${server.host.name} after close()`);
  };
  const watch = (part: LockProvider): LockProvider =>
    server.auditor.watch(sabotage.provider?.(part, index) ?? part);
  return delegate(watch(provider), {
    [Symbol.asyncDispose]: () => {
      isClosed = true;
      return provider[Symbol.asyncDispose]();
    },
    asMember: async (membership) => {
      expectOpen("a request to join");
      const member = await provider.asMember?.(membership);
      if (member === undefined) throw new TypeError(`${server.host.name} cannot be a member`);
      const joined = watch(member.provider);
      return {
        provider: delegate(joined, {
          tryAcquire: (request) => {
            expectOpen(`the request of ${request.holderId} for a vote`);
            return joined.tryAcquire(request);
          },
          renew: (requests) => {
            expectOpen("a renewal");
            return joined.renew(requests);
          },
        }),
        get identity(): string {
          return member.identity;
        },
      };
    },
  });
}
