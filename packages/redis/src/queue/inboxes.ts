import type { Runner } from "../locks/runner.ts";
import { Inbox, type InboxParts } from "./inbox.ts";

interface InboxesParts extends Omit<InboxParts, "connect"> {
  readonly runner: Runner;
}

/** An inbox, and a key of its master. After a failover, the key leads to the new master. */
interface Placed {
  readonly inbox: Inbox;
  readonly key: string;
}

/** Stands for the address of a server that is not part of a cluster. */
const ONLY_SERVER = "";

/**
 * One inbox for each master that has had a waiter. A cluster delivers a message to subscribers on every node, but
 * its bus can delay the message by 40 ms, so a waiter listens on the master of its lock.
 *
 * Each inbox has its own channel; otherwise every inbox would receive every grant. A queue entry keeps its channel
 * when its slot moves, and its grant then arrives over the bus.
 */
export class Inboxes {
  readonly #parts: InboxesParts;
  readonly #byAddress = new Map<string, Placed>();
  #createdCount = 0;

  constructor(parts: InboxesParts) {
    this.#parts = parts;
    parts.runner.masters?.onRefresh((addresses) => this.#closeDeparted(addresses));
  }

  /** Returns the inbox for a lock key, or a promise if the key's master has to be discovered first. */
  of(key: string): Inbox | Promise<Inbox> {
    const { masters } = this.#parts.runner;
    if (masters === undefined) return this.#at(ONLY_SERVER, key);
    const address = masters.known(key);
    if (address !== undefined) return this.#at(address, key);
    return masters.discover(key).then((found) => this.#at(found, key));
  }

  /** Reports a grant for which no message has arrived on this channel. */
  missed(channel: string): void {
    for (const { inbox } of this.#byAddress.values()) {
      if (inbox.channels.includes(channel)) inbox.missed();
    }
  }

  close(): void {
    for (const { inbox } of this.#byAddress.values()) inbox.close();
  }

  #at(address: string, key: string): Inbox {
    const known = this.#byAddress.get(address);
    if (known !== undefined) return known.inbox;
    const { runner, channel } = this.#parts;
    const { masters } = runner;
    this.#createdCount += 1;
    const inbox = new Inbox({
      ...this.#parts,
      channel: masters === undefined ? channel : `${channel}.${this.#createdCount}`,
      connect: () => masters?.ready(address) ?? runner.ready(),
    });
    this.#byAddress.set(address, { inbox, key });
    return inbox;
  }

  /** Closes the inboxes of former masters. Another inbox takes over the channels that still have waiters. */
  #closeDeparted(addresses: readonly string[]): void {
    const { runner, hasWaiters } = this.#parts;
    for (const [address, { inbox, key }] of this.#byAddress) {
      if (addresses.includes(address)) continue;
      this.#byAddress.delete(address);
      inbox.close();
      const channels = inbox.channels.filter(hasWaiters);
      const successor = runner.masters?.known(key) ?? addresses[0];
      if (channels.length > 0 && successor !== undefined) {
        void this.#at(successor, key).takeOver(channels);
      }
    }
  }
}
