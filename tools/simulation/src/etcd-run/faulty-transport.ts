import type { RandomStream } from "@holdfast/command-line/random-stream";
import {
  describeRequest,
  type Kind,
  kindOf,
  type Request,
  type Result,
  type WatchRequest,
  type WatchResponse,
} from "../etcd/messages.ts";
import type { Transport } from "../etcd/simulated-client.ts";
import type { Host } from "../world/host.ts";
import type { Direction } from "../world/link.ts";
import { nsOf } from "../world/nanoseconds.ts";
import type { Sent } from "./cluster.ts";
import type { EtcdRun } from "./run.ts";

/** Just below the adapter's default `commandTimeoutMs`. */
const IN_TIME_MS_MAX = 1_950;
const RESET = "14 UNAVAILABLE: Connection dropped";
const DESTRUCTIVE: readonly Kind[] = ["leaseRevoke", "move", "delete"];

/**
 * The network between one process and the cluster. Unlike a `Channel`, it can reorder messages, because gRPC calls are
 * independent and can use different members.
 */
export class FaultyTransport implements Transport {
  readonly #host: Host;
  readonly #run: EtcdRun;
  readonly #random: RandomStream;
  readonly #lagMs: Record<Direction, number>;
  readonly #lastArrivalMs: Record<Direction, number> = { toServer: 0, toClient: 0 };
  #outage = { method: "all", untilMs: 0 };
  #callCount = 0;

  constructor(host: Host, run: EtcdRun) {
    this.#host = host;
    this.#run = run;
    this.#random = run.world.networkRandom;
    const lagMsMax = Math.min(IN_TIME_MS_MAX, run.scenario.ttlMs / 2);
    const lagMs = run.odds.hits("slow", 0.7) ? this.#random.between(0, lagMsMax) : 0;
    const toServer = lagMs * this.#random.pick([0, 0.5, 1]);
    this.#lagMs = { toServer, toClient: lagMs - toServer };
  }

  call(request: Request, respond: (result: Result) => void): void {
    const { world, odds, knownLeftovers } = this.#run;
    const { name } = this.#host;
    this.#callCount += 1;
    const sent = { sender: name, label: `${name}#${this.#callCount}`, request };
    const kind = kindOf(request);
    world.trace.add(name, `sends ${sent.label}: ${describeRequest(request)}`);
    knownLeftovers.sent(sent);
    const inTimeUntilMs = world.nowMs + IN_TIME_MS_MAX;
    const deliver = (result: Result): void =>
      this.#deliver(() => {
        world.trace.add(name, `receives ${sent.label}${result instanceof Error ? ": error" : ""}`);
        const isConfirmed = !(result instanceof Error) && world.nowMs < inTimeUntilMs;
        if (isConfirmed) knownLeftovers.confirmed(sent);
        respond(result);
      });
    const isOut = this.#isOut(request);
    if (isOut || odds.hits("reset", odds.rateOf(kind) / 2)) {
      if (!isOut && this.#random.chance(0.7)) this.#send(sent, () => undefined);
      this.#at(world.nowMs + this.#random.between(1, 10), () => deliver(new Error(RESET)));
      return;
    }
    this.#send(sent, (result) => this.#travel("toClient", kind, () => deliver(result)));
  }

  openWatch(respond: (response: WatchResponse | Error) => void): (request: WatchRequest) => void {
    const { world, odds, cluster, scenario } = this.#run;
    let arrivalMs = 0;
    let isBroken = false;
    const forward = (response: WatchResponse): void => {
      if (isBroken) return;
      isBroken = odds.hits("reset", scenario.faultRate);
      const message = isBroken ? new Error(RESET) : response;
      const delayMs = odds.hits("reorder", scenario.faultRate)
        ? this.#random.between(0, scenario.ttlMs)
        : 0;
      arrivalMs = Math.max(arrivalMs, this.#lastArrivalMs.toClient, world.nowMs + delayMs) + 0.1;
      this.#at(arrivalMs, () => this.#deliver(() => respond(message)));
    };
    return (request) =>
      this.#travel("toServer", "watch", () => cluster.etcd.keys.watch(request, forward));
  }

  #isOut({ method }: Request): boolean {
    const { world, odds, scenario } = this.#run;
    if (odds.hits("outage", scenario.faultRate / 10)) {
      const untilMs = world.nowMs + this.#random.between(0, 2 * scenario.ttlMs);
      this.#outage = { method: this.#random.pick([method, "leaseKeepAlive", "all"]), untilMs };
    }
    return world.nowMs < this.#outage.untilMs && [method, "all"].includes(this.#outage.method);
  }

  #send(sent: Sent, respond: (result: Result) => void): void {
    const { odds, cluster } = this.#run;
    const kind = kindOf(sent.request);
    if (DESTRUCTIVE.includes(kind) && odds.hits("withhold", odds.rateOf(`${kind} toServer`) / 2)) {
      cluster.withhold(sent);
    } else {
      this.#travel("toServer", kind, () => respond(cluster.receive(sent)));
    }
  }

  #travel(direction: Direction, kind: Kind | "watch", arrive: () => void): void {
    const { world, odds, scenario } = this.#run;
    const random = this.#random;
    const rate = odds.rateOf(`${kind} ${direction}`);
    let atMs = world.nowMs + random.between(0.2, 1.2);
    if (!odds.isHealing) atMs += this.#lagMs[direction] * random.between(0.6, 1);
    if (odds.hits("stall", rate / 4)) atMs += random.between(0, 2 * IN_TIME_MS_MAX);
    atMs = Math.max(atMs, this.#lastArrivalMs[direction]);
    this.#lastArrivalMs[direction] = atMs;
    // The remaining delays do not hold up later messages.
    if (direction === "toServer" && kind !== "leaseKeepAlive")
      atMs += scenario.commitMs * random.between(0.5, 1);
    if (odds.hits("reorder", rate)) atMs += random.between(0, IN_TIME_MS_MAX);
    else if (odds.hits("late", rate / 2)) atMs += random.between(0, 2 * scenario.ttlMs);
    if (!odds.hits("drop", rate / 4)) this.#at(atMs, arrive);
  }

  /** A pause starts just before or after a response, when the process is most likely to be in the middle of a call. */
  #deliver(task: () => void): void {
    const { world, odds, scenario } = this.#run;
    const host = this.#host;
    if (host.isRunning && odds.hits("pause", scenario.faultRate / 4)) {
      const pauseMs = this.#random.between(0, scenario.ttlMs * this.#random.pick([0.8, 0.8, 1.8]));
      if (this.#random.chance(0.5)) host.pause();
      else world.scheduler.onceSettled(() => host.pause());
      this.#at(world.nowMs + pauseMs, () => host.resume());
    }
    host.receive("message", task);
  }

  #at(atMs: number, run: () => void): void {
    this.#run.world.scheduler.at(nsOf(atMs), run);
  }
}
