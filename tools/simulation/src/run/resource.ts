import type { RandomStream } from "@holdfast/command-line/random-stream";
import type { Host } from "../world/host.ts";
import { nsOf } from "../world/nanoseconds.ts";
import type { World } from "../world/world.ts";

/** The current value, and whether the request's token was accepted. */
export interface ResourceReply {
  readonly isAccepted: boolean;
  readonly value: number;
}

interface ResourceRequest {
  readonly name: string;
  readonly token: bigint;
  /** The value to write. Undefined for a read. */
  readonly value?: number | undefined;
  readonly isShared?: boolean | undefined;
}

interface Content {
  token: bigint;
  value: number;
}

const DELAY_MS_MAX = 3;

/**
 * The resource that the locks protect: one number per lock name, accessed over the network. It stores the highest token
 * of an exclusive holder, and rejects reads and writes with lower tokens.
 */
export class Resource {
  readonly #world: World;
  readonly #random: RandomStream;
  readonly #contents = new Map<string, Content>();

  constructor(world: World) {
    this.#world = world;
    this.#random = world.random("resource");
  }

  /** Reads, or writes `value` if given. The response is delivered as a task of `host`. */
  request(host: Host, { name, token, value, isShared }: ResourceRequest): Promise<ResourceReply> {
    return new Promise((resolve) => {
      this.#world.scheduler.at(host.clock.nowNs + this.#delayNs(), () => {
        const reply = this.#apply({ name, token, value, isShared });
        const text = `${name} ${token} ${value ?? "read"} -> ${reply.isAccepted} ${reply.value}`;
        this.#world.trace.add("resource", text);
        this.#world.scheduler.after(this.#delayNs(), () =>
          host.receive("message", () => resolve(reply)),
        );
      });
    });
  }

  #apply({ name, token, value, isShared }: ResourceRequest): ResourceReply {
    const content = this.#contents.get(name) ?? { token: 0n, value: 0 };
    if (token < content.token) return { isAccepted: false, value: content.value };
    if (isShared !== true) content.token = token;
    content.value = value ?? content.value;
    this.#contents.set(name, content);
    return { isAccepted: true, value: content.value };
  }

  #delayNs(): number {
    return nsOf(this.#random.between(0, DELAY_MS_MAX));
  }
}
