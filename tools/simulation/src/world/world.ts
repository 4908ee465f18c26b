import { RandomStream } from "@holdfast/command-line/random-stream";
import { Host } from "./host.ts";
import type { ClockTraits } from "./host-clock.ts";
import { type DelayTraits, Link } from "./link.ts";
import { NS_PER_MS } from "./nanoseconds.ts";
import { type RunOptions, Scheduler } from "./scheduler.ts";
import { Trace } from "./trace.ts";

/** The hosts, network and virtual time of a run, all determined by one seed. */
export class World {
  readonly scheduler: Scheduler;
  readonly trace: Trace;
  readonly #seed: number;
  readonly #hostRandom: RandomStream;
  readonly networkRandom: RandomStream;
  readonly hosts: Host[] = [];
  readonly #links = new Map<Host, Map<Host, Link>>();

  constructor(seed: number, print?: (line: string) => void) {
    this.#seed = seed;
    this.scheduler = new Scheduler(this.random("scheduler"));
    this.trace = new Trace(() => this.scheduler.nowNs, print);
    this.#hostRandom = this.random("hosts");
    this.networkRandom = this.random("network");
  }

  get nowNs(): number {
    return this.scheduler.nowNs;
  }

  get nowMs(): number {
    return this.scheduler.nowNs / NS_PER_MS;
  }

  /** Returns an independent random stream for a subsystem. */
  random(subsystem: string): RandomStream {
    return new RandomStream(this.#seed, subsystem);
  }

  addHost(name: string, traits: ClockTraits): Host {
    const { scheduler, trace } = this;
    const host = new Host(name, traits, { scheduler, trace, random: this.#hostRandom });
    this.hosts.push(host);
    return host;
  }

  /** Returns the link between a client and a server, creating it with `delay` on first use. */
  link(client: Host, server: Host, delay: DelayTraits): Link {
    let links = this.#links.get(client);
    if (links === undefined) {
      links = new Map();
      this.#links.set(client, links);
    }
    let link = links.get(server);
    if (link === undefined) {
      link = new Link(this.networkRandom, delay);
      links.set(server, link);
    }
    return link;
  }

  /** Returns the links that match the given client, server or both. */
  linksOf({ client, server }: { readonly client?: Host; readonly server?: Host }): readonly Link[] {
    const found: Link[] = [];
    for (const [from, links] of this.#links) {
      if (client !== undefined && from !== client) continue;
      for (const [to, link] of links) if (server === undefined || to === server) found.push(link);
    }
    return found;
  }

  run(options: RunOptions): Promise<void> {
    return this.scheduler.run(options);
  }
}
