import type { LockProvider } from "@holdfast/core";
import type { LaunchedServer, ServerAddress } from "@holdfast/test-servers";
import type { UrlOptions } from "./connect.ts";
import type { Deployment } from "./fixture.ts";

/** What the clients occupy on one server, including the work that they have abandoned. */
export interface Footprint {
  readonly connections: number;
  /** Requests that the server is executing, has blocked or has queued. */
  readonly requests: number;
}

/** The limits on load that docs/internals/outage-limits.md states, for one provider with default options. */
export interface OutageLimits {
  /** G-14: the largest footprint on one server. */
  readonly footprint: Footprint;
  /**
   * G-14: how many unanswered connections the provider replaces per minute on one server. A stopped server
   * process cannot close its side, so its kernel keeps them until it continues.
   */
  readonly replacementsPerMinute: number;
  /** How long a waiter retries within the provider, before the backoff of core begins. Default: 0. */
  readonly providerRetriesMs?: number;
}

/** The outages that need the backend's own commands. */
export type ServerOutageId = "blocked" | "revoked" | "read-only";

/** An outage that is ready to begin. */
export interface ServerOutage {
  /** The URL that clients must use, for example with the account that `begin` removes. Default: the deployment's. */
  readonly url?: string;
  /** Set if the outage affects only new connections. Existing ones are then reset after `begin`. */
  readonly needsReset?: boolean;
  /** Set if the `blocked` outage also blocks the application's own requests. */
  readonly blocksEveryRequest?: boolean;
  begin(): Promise<unknown>;
  end(): Promise<unknown>;
  /** Replaces the profile's probe during the outage, for example because some servers are paused. */
  footprint?(): Promise<Footprint>;
}

/** A provider on a client that the application owns. Disposing of it closes the client. */
export interface SharedClient extends AsyncDisposable {
  readonly provider: LockProvider;
  /** Runs one of the application's own requests on the client. It does not touch the stored locks. */
  use?(): Promise<unknown>;
}

/** The roles in a deployment that was started with `isReplicated`. */
export interface Members<Started extends Deployment> {
  /** The member whose failure causes an election. Omit it if the backend has none. */
  leader?(deployment: Started): Promise<LaunchedServer>;
  /** Resolves when another member has replaced a leader that is paused or down. */
  successor?(deployment: Started, leader: LaunchedServer): Promise<unknown>;
  /** Set if the successor can lack grants and renewals that the leader has confirmed. */
  readonly isReplicationAsynchronous?: boolean;
  /** A member to which clients connect, and whose failure causes no election. */
  follower?(deployment: Started): Promise<LaunchedServer>;
  /** Set if a client can send its requests through a follower, and so has to reconnect when that fails. */
  readonly isFollowerRelay?: boolean;
  /** Whether the member stores the lock with this name. Default: every member does. */
  stores?(deployment: Started, member: LaunchedServer, name: string): Promise<boolean>;
}

/** Describes how to test a backend in outages and partial failures. */
export interface OutageProfile<Started extends Deployment = Deployment> {
  readonly limits: OutageLimits;
  /**
   * Queries each server for the footprint of all its clients together, and returns the largest values. Excludes
   * other servers and the fixture's own connections. Rejects or blocks while a server is down or paused.
   */
  footprint(deployment: Started): Promise<Footprint>;
  /** Prepares an outage before any client connects, or returns the reason why it does not apply. */
  prepare(id: ServerOutageId, deployment: Started): Promise<ServerOutage | string>;
  /** Makes clients that learn addresses from the servers connect through proxies. */
  announce?(deployment: Started, proxyOf: (server: LaunchedServer) => ServerAddress): Promise<void>;
  /** Connects a client with the driver's default options. */
  shareClient?(url: string, clientIndex: number): Promise<SharedClient>;
  /** Set if the provider competes with the application for the client's connections. G-14 is then checked with such clients too. */
  readonly sharesConnections?: boolean;
  /** Set if the backend can run on several members. */
  readonly members?: Members<Started>;
  /** Returns URL options for one of the providers, such as its driver. */
  clientOptions?(clientIndex: number): Promise<UrlOptions>;
}

/** Enough for the providers of every test that shares a SQL server. */
export const OUTAGE_CONNECTION_COUNT_MAX = "800";

/** The login of the account that the `revoked` outage removes and creates again. */
export const ACCOUNT = { user: "locker", password: "locker-password" } as const;

/** Replaces the login in a URL with that of {@link ACCOUNT}. */
export function withAccount(url: string): string {
  return url.replace(/\/\/(?:[^@/]*@)?/, `//${ACCOUNT.user}:${ACCOUNT.password}@`);
}

/** Measures every server and returns the largest values. */
export async function largestFootprint<Server>(
  servers: readonly Server[],
  measure: (server: Server) => Promise<Footprint>,
): Promise<Footprint> {
  const all = await Promise.all(servers.map(measure));
  return {
    connections: Math.max(0, ...all.map(({ connections }) => connections)),
    requests: Math.max(0, ...all.map(({ requests }) => requests)),
  };
}
