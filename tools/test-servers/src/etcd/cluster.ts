import type { EtcdPeerLinks } from "./peer-links.ts";
import type { EtcdServer } from "./server.ts";

/** The proxies between the members, and each member's peer port in member order. */
interface Peering {
  readonly links: EtcdPeerLinks;
  readonly listenPorts: readonly number[];
}

export class EtcdCluster implements AsyncDisposable {
  readonly members: readonly EtcdServer[];
  readonly #peering: Peering | undefined;

  constructor(members: readonly EtcdServer[], peering?: Peering) {
    this.members = members;
    this.#peering = peering;
  }

  /** The client URL of each member. */
  get urls(): readonly string[] {
    return this.members.map(({ url }) => url);
  }

  /** Returns the leader as reported by the members that respond, or undefined during an election. */
  async leader(): Promise<EtcdServer | undefined> {
    const views = await Promise.all(this.members.map((member) => viewOf(member)));
    // A deposed leader may still report itself as leader, so use the highest term.
    const newest = views.reduce((best, view) => (view.term > best.term ? view : best), NO_VIEW);
    const index = views.findIndex(({ id }) => id !== "" && id === newest.leader);
    return this.members[index];
  }

  /** Partitions a member from its peers in both directions. Clients can still reach it. Requires `isIsolable`. */
  async isolate(member: EtcdServer): Promise<void> {
    const port = this.#peering?.listenPorts[this.members.indexOf(member)];
    if (this.#peering === undefined || port === undefined) {
      throw new Error("the cluster was started without isIsolable, or has no such member");
    }
    const { header } = await statusOf(member);
    await this.#peering.links.isolate(BigInt(header.member_id).toString(16), port);
  }

  /** Ends all partitions. */
  async heal(): Promise<void> {
    await this.#peering?.links.heal();
  }

  async stop(): Promise<void> {
    await Promise.all(this.members.map((member) => member.stop()));
    await this.#peering?.links[Symbol.asyncDispose]();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.stop();
  }
}

/** A member's id, and the leader and term that it reports. */
interface View {
  readonly id: string;
  readonly leader: string;
  readonly term: number;
}

const NO_VIEW: View = { id: "", leader: "none", term: -1 };
/** A paused member never responds. */
const VIEW_TIMEOUT_MS = 500;

/** The fields of the status response that are used here. */
interface MemberStatus {
  readonly header: { readonly member_id: string };
  readonly leader?: string;
  readonly raftTerm: string;
}

async function statusOf(member: EtcdServer, timeoutMs?: number): Promise<MemberStatus> {
  const status: Readonly<Record<string, unknown>> & Partial<MemberStatus> = await member.ask(
    "/v3/maintenance/status",
    {},
    timeoutMs,
  );
  const { header, leader, raftTerm } = status;
  if (header === undefined || raftTerm === undefined)
    throw new Error("the member's status response is incomplete");
  return { header, raftTerm, ...(leader !== undefined && { leader }) };
}

async function viewOf(member: EtcdServer): Promise<View> {
  try {
    const { header, leader = "none", raftTerm } = await statusOf(member, VIEW_TIMEOUT_MS);
    return { id: header.member_id, leader, term: Number(raftTerm) };
  } catch {
    return NO_VIEW;
  }
}
