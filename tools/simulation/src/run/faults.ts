import type { RandomStream } from "@holdfast/command-line/random-stream";
import type { Host } from "../world/host.ts";
import type { Direction, Link } from "../world/link.ts";
import { nsOf } from "../world/nanoseconds.ts";
import type { Server } from "./backend.ts";
import { calm } from "./calm-delay.ts";
import type { Client } from "./client.ts";
import type { FaultKind } from "./fault-kind.ts";
import type { Run } from "./run.ts";

/** Ends a fault. A second call does nothing. */
type Heal = () => void;

const NOTHING: Heal = () => undefined;
/** Core cannot distinguish a shorter suspend from clock rounding. */
const SLEEP_MS_MIN = 100;
/**
 * Wall clocks jump by multiples of this. A backward jump that equals the length of a suspend would hide that suspend,
 * which is a documented limit of core.
 */
const WALL_JUMP_MS = 600_000;
const WALL_JUMPS_MAX = 6;
/** The total by which a server's clock can jump back. Locks can last longer by this amount. */
export const SERVER_BACK_MS_MAX = 3_000;
/**
 * The largest backward jump of a member's clock, as a fraction of the restart guard. More could invalidate its votes.
 */
const GUARD_SHARE = 0.05;

/**
 * Injects each kind of fault repeatedly at random times, until `heal` is called. Faults use their own random stream.
 */
export class Faults {
  /**
   * The largest amount by which a member's clock has been ahead. When the clock is set back, the locks on that member
   * expire later by up to this amount.
   */
  aheadMsMax = 0;
  readonly #run: Run;
  readonly #random: RandomStream;
  readonly #heals = new Set<Heal>();
  readonly #replace: (dead: string) => void;
  readonly #aheadMs = new Map<Server, number>();
  #setBackMs = 0;
  #isOver = false;

  /** `replace` starts a new client after one has crashed or closed. */
  constructor(run: Run, replace: (dead: string) => void) {
    this.#run = run;
    this.#random = run.world.random("faults");
    this.#replace = replace;
  }

  start(): void {
    for (const kind of this.#run.scenario.faults) this.#later(kind);
  }

  /** Injects one fault on this server. It ends after a random time, or when the returned function is called. */
  inject(kind: FaultKind, server: Server): Heal {
    if (this.#isOver) return NOTHING;
    this.#run.world.trace.add("fault", kind);
    return this.#until(this.#durationMs(), this.#injectOn(kind, server));
  }

  /** Closes a client and starts another. Call it in the client's process. */
  close(client: Client): Promise<void> {
    if (this.#isOver) return Promise.resolve();
    this.#replace(client.name);
    return client.close();
  }

  /** Ends all faults and stops injecting new ones. */
  heal(): void {
    this.#isOver = true;
    for (const heal of [...this.#heals]) heal();
  }

  #later(kind: FaultKind): void {
    const { world, scenario } = this.#run;
    const delayMs = this.#random.between(0, 2 * scenario.faultEveryMs);
    world.scheduler.after(nsOf(delayMs), () => {
      if (this.#isOver) return;
      world.trace.add("fault", kind);
      this.#until(this.#durationMs(), this.#begin(kind));
      this.#later(kind);
    });
  }

  #until(durationMs: number, end: Heal): Heal {
    if (end === NOTHING) return NOTHING;
    const heal = (): void => {
      if (this.#heals.delete(heal)) end();
    };
    this.#heals.add(heal);
    this.#run.world.scheduler.after(nsOf(durationMs), heal);
    return heal;
  }

  #durationMs(): number {
    const { ttlMsMax } = this.#run.scenario;
    const scaleMs = this.#random.pick([20, 200, ttlMsMax * 0.3, ttlMsMax, ttlMsMax * 2]);
    return this.#random.between(0.5, 1.5) * scaleMs;
  }

  #begin(kind: FaultKind): Heal {
    if (kind.startsWith("client")) return this.#injectClientFault(kind);
    const [server] = this.#run.backend.servers;
    if (server === undefined) return NOTHING;
    return this.#injectOn(kind, this.#random.pick(this.#run.backend.servers));
  }

  #injectOn(kind: FaultKind, server: Server): Heal {
    return kind.startsWith("block") || kind === "slow-network" || kind === "reset"
      ? this.#injectNetworkFault(kind, server)
      : this.#injectServerFault(kind, server);
  }

  #injectClientFault(kind: FaultKind): Heal {
    const client = this.#random.pick(this.#run.clients);
    const { host } = client;
    switch (kind) {
      case "client-pause":
        return host.isRunning ? pause(host) : NOTHING;
      case "client-sleep":
        return host.isRunning ? this.#sleep(host) : NOTHING;
      case "client-wall-jump":
        host.clock.jumpWall(this.#random.integer(-WALL_JUMPS_MAX, WALL_JUMPS_MAX) * WALL_JUMP_MS);
        return NOTHING;
      case "client-death":
        client.die();
        this.#replace(client.name);
        return NOTHING;
      case "client-close":
        host.receive("message", () => void client.close());
        this.#replace(client.name);
        return NOTHING;
      default:
        // Holders inject stalls themselves.
        return NOTHING;
    }
  }

  /** Suspends the host for at least `SLEEP_MS_MIN`, even if the fault is healed earlier. */
  #sleep(host: Host): Heal {
    const { scheduler } = this.#run.world;
    const leastNs = scheduler.nowNs + nsOf(SLEEP_MS_MIN);
    host.sleep();
    return () => {
      if (scheduler.nowNs >= leastNs) host.wakeUp();
      else scheduler.at(leastNs, () => host.wakeUp());
    };
  }

  #injectNetworkFault(kind: FaultKind, server: Server): Heal {
    if (kind === "reset") {
      server.resetConnections();
      return NOTHING;
    }
    const links = this.#someLinks(server);
    if (kind === "slow-network") return this.#slow(links);
    const directions: readonly Direction[] =
      kind === "block-both"
        ? ["toServer", "toClient"]
        : [kind === "block-to-server" ? "toServer" : "toClient"];
    const opens = links.flatMap((link) => directions.map((direction) => link.block(direction)));
    return () => {
      for (const open of opens) open();
    };
  }

  #slow(links: readonly Link[]): Heal {
    const { scenario } = this.#run;
    const usual = calm(scenario);
    const spikeMsMax = this.#random.pick([50, scenario.ttlMsMax * 0.5, scenario.ttlMsMax * 1.5]);
    const slow = { ...usual, spikeChance: this.#random.between(0.05, 0.6), spikeMsMax };
    for (const link of links) link.delay = slow;
    return () => {
      for (const link of links) link.delay = usual;
    };
  }

  /** Selects the links of one server, the links of one client, or a single link. */
  #someLinks(server: Server): readonly Link[] {
    const { world, clients } = this.#run;
    const client = this.#random.pick(clients).host;
    const between = [{ server: server.host }, { client }, { client, server: server.host }];
    return world.linksOf(this.#random.pick(between));
  }

  #injectServerFault(kind: FaultKind, server: Server): Heal {
    switch (kind) {
      case "server-hang":
        return server.host.isRunning ? pause(server.host) : NOTHING;
      case "server-restart":
        return this.#restart(server, "nothing");
      case "lose-second":
        return this.#restart(server, "last-second");
      case "lose-all":
        return this.#restart(server, "everything");
      case "server-clock-back":
        return this.#setBack(server);
      case "server-clock-forward":
        return this.#setForward(server);
      case "forget-scripts":
        server.operate(["SCRIPT", "FLUSH"]);
        return NOTHING;
      default:
        return this.#operate(kind, server);
    }
  }

  /** A quorum member's clock is corrected afterwards; otherwise its votes would never match the others'. */
  #setForward(server: Server): Heal {
    const { ttlMsMax, memberCount } = this.#run.scenario;
    const byMs = this.#random.between(1, 2 * ttlMsMax);
    const { clock } = server.host;
    clock.jumpWall(byMs);
    if (memberCount === 1) return NOTHING;
    this.#recordAhead(server, byMs);
    return () => {
      this.#recordAhead(server, -byMs);
      setClockBack(server, byMs);
    };
  }

  #recordAhead(server: Server, byMs: number): void {
    const aheadMs = (this.#aheadMs.get(server) ?? 0) + byMs;
    this.#aheadMs.set(server, aheadMs);
    this.aheadMsMax = Math.max(this.aheadMsMax, aheadMs);
  }

  #setBack(server: Server): Heal {
    const { memberCount, restartGuardMs } = this.#run.scenario;
    const mostMs = memberCount > 1 ? restartGuardMs * GUARD_SHARE : SERVER_BACK_MS_MAX;
    const byMs = this.#random.between(0, mostMs - this.#setBackMs);
    this.#setBackMs += byMs;
    setClockBack(server, byMs);
    return NOTHING;
  }

  #operate(kind: FaultKind, server: Server): Heal {
    if (!server.isUp) return NOTHING;
    if (kind === "flush-all") {
      server.operate(["FLUSHALL"]);
      this.#locksAreGone();
    } else {
      const name = this.#random.pick(this.#run.scenario.names);
      server.operate(["DEL", server.lockKey(name)]);
      this.#locksAreGone(name);
    }
    return NOTHING;
  }

  #restart(server: Server, loss: "nothing" | "last-second" | "everything"): Heal {
    if (!server.isUp) return NOTHING;
    server.crash(loss);
    if (loss === "everything") this.#locksAreGone();
    // The crash restores locks that were deleted in the last second.
    if (loss === "last-second") this.#locksAreBack();
    return () => server.start();
  }

  #locksAreBack(): void {
    for (const tracked of this.#run.observer.open()) {
      tracked.goneLimitNs = Number.POSITIVE_INFINITY;
    }
  }

  /**
   * Marks the leases that a majority of servers neither has nor can still grant, so that no later renewal may extend
   * them. An acquire in flight counts as a possible grant, because an intervening holder would have left a higher
   * token. On a quorum, a lease with a renewal in flight is skipped: that renewal can succeed with a vote that was
   * since deleted, and a repair then restores the lock.
   */
  #locksAreGone(name?: string): void {
    const { world, observer, backend, scenario } = this.#run;
    for (const tracked of observer.open(name)) {
      const { hold, holderId } = tracked;
      const isRenewing = backend.servers.some(({ auditor }) => auditor.isRenewing(holderId));
      if (isRenewing && scenario.majority > 1) continue;
      const keeping = backend.servers.filter(
        (server) =>
          server.heldUntilNs(hold.name, holderId) > world.nowNs ||
          server.auditor.mayGrant(holderId),
      );
      if (keeping.length >= scenario.majority) continue;
      const limitNs = world.nowNs + nsOf(tracked.lease.ttlMs);
      tracked.goneLimitNs = Math.min(tracked.goneLimitNs, limitNs);
    }
  }
}

function pause(host: Host): Heal {
  host.pause();
  return () => host.resume();
}

function setClockBack({ host, auditor }: Server, byMs: number): void {
  host.clock.jumpWall(-byMs);
  auditor.clockSetBack();
}
