import type { LockError } from "@holdfast/core";
import { faultError } from "@holdfast/core/provider";
import { OpenedClient } from "../driver/connection-source.ts";
import type { OwnClient } from "../driver/own-client.ts";
import type { Subscription } from "../driver/subscription.ts";
import { CommandRunner } from "../locks/command-runner.ts";
import { classifyError } from "../protocol/classify-error.ts";
import { textOf } from "../protocol/reply.ts";
import type { RedisSettings } from "../redis-options.ts";
import type { Address } from "./sentinel-access.ts";

/** The sentinel that leads a failover publishes `+promoted-slave`. Later, every sentinel publishes `+switch-master`. */
export const FAILOVER_CHANNELS: readonly string[] = ["+promoted-slave", "+switch-master"];
/** The `configEpoch` of a sentinel whose user may not run SENTINEL MASTER. */
export const EPOCH_UNKNOWN = -1;

/** One sentinel's view of the master. */
export interface MasterReport {
  readonly address: Address;
  /** Increases with every failover. */
  readonly configEpoch: number;
  /** Identifies a master that sentinels monitor under different addresses. Empty if unknown. */
  readonly runId: string;
  /** The sentinel has found too few peers to reach its own quorum, as after a restart with an outdated configuration. */
  readonly isIsolated: boolean;
}

interface LinkOptions {
  readonly masterName: string;
  readonly settings: RedisSettings;
  open(): OwnClient;
  onFailover(): void;
}

/** The connections to one sentinel: one for queries and one subscribed to failover events. */
export class SentinelLink {
  /** The sentinel's `host:port`. */
  readonly name: string;
  readonly #options: LinkOptions;
  readonly #source: OpenedClient;
  readonly #runner: CommandRunner;
  #subscription: Subscription | undefined;
  /** Resolves with whether the sentinel denied the latest subscription. */
  isSubscribeDenied: Promise<boolean> = Promise.resolve(false);

  constructor(name: string, options: LinkOptions) {
    this.name = name;
    this.#options = options;
    this.#source = new OpenedClient(async () => options.open());
    this.#runner = new CommandRunner(this.#source, options.settings);
    // This connection carries no lock commands, and an overdue renewal cannot reconnect without it.
    this.#runner.probeEarly();
  }

  /**
   * Queries the sentinel in one round trip. During a failover SENTINEL MASTER pairs the new epoch with the old address, so
   * the address comes from a second command. The order ensures that the address is never older than the epoch.
   */
  async report(): Promise<MasterReport> {
    const [fields, address] = await Promise.all([
      this.#query("MASTER", fieldsOf).catch((error: LockError) => {
        if (error.code !== "BACKEND_REJECTED") throw error;
        return new Map<string, string>();
      }),
      this.#query("GET-MASTER-ADDR-BY-NAME", addressOf),
    ]);
    this.#subscribe();
    return {
      address,
      configEpoch: Number(fields.get("config-epoch") ?? EPOCH_UNKNOWN),
      runId: fields.get("runid") ?? "",
      isIsolated: Number(fields.get("num-other-sentinels")) + 1 < Number(fields.get("quorum")),
    };
  }

  close(): void {
    this.#runner.close();
  }

  #query<Value>(subcommand: string, decode: (reply: unknown) => Value): Promise<Value> {
    const command = ["SENTINEL", subcommand, this.#options.masterName];
    return this.#runner.run({ command, decode: ({ reply }) => decode(reply) });
  }

  /** Subscribes unless a subscription is open. It closes together with the query connection. */
  #subscribe(): void {
    const { connection } = this.#source;
    if (connection === undefined || this.#subscription?.isEnded === false) return;
    const { masterName, onFailover } = this.#options;
    this.#subscription?.close();
    this.isSubscribeDenied = new Promise((resolve) => {
      this.#subscription = connection.subscribe(FAILOVER_CHANNELS, {
        message: (text) => {
          if (text.split(" ").includes(masterName)) onFailover();
        },
        subscribed: () => resolve(false),
        refused: (error) => resolve(classifyError(error).kind === "permanent"),
        disconnected: () => resolve(false),
      });
    });
  }
}

/** The reply is a flat list with RESP2, and an object with RESP3 in some drivers. */
function fieldsOf(reply: unknown): ReadonlyMap<string, string> {
  const list: unknown[] = Array.isArray(reply) ? reply : Object.entries(reply ?? {}).flat();
  const fields = new Map<string, string>();
  for (let at = 0; at < list.length; at += 2) fields.set(String(list[at]), String(list[at + 1]));
  return fields;
}

function addressOf(reply: unknown): Address {
  if (Array.isArray(reply)) return { host: textOf(reply[0]), port: Number(reply[1]) };
  const text = "no master with this name is monitored; compare the name with SENTINEL MASTERS";
  throw faultError("redis", { kind: "permanent", reason: "NOMASTER", text });
}
