import { Outage } from "../../../time/outage.ts";
import { ReconnectRule } from "../../../time/reconnect-rule.ts";
import { TimeLimit } from "../../../time/time-limit.ts";
import { Connector } from "../connections/connector.ts";
import type { SessionHost } from "../connections/session.ts";
import { Sessions } from "../connections/sessions.ts";
import type { TableSettings } from "../options.ts";
import type { AnyStore } from "../store.ts";
import { Lane } from "./lane.ts";
import type { RowJobs } from "./row-jobs.ts";
import { Slots } from "./slots.ts";

/** No lock has an empty name. */
export const NO_ROW = "";

interface LanesOwner {
  readonly jobs: RowJobs;
  onIdle(): void;
}

/**
 * Chooses the lane of a request. If the store accepts concurrent calls, each row in use has its own lane, so that a slow
 * row neither delays nor fails the others. Otherwise, all rows share one lane and its statements.
 */
export class Lanes {
  readonly #owner: LanesOwner;
  readonly #host: SessionHost;
  readonly #slots: Slots;
  readonly #sharedConnector: Connector | undefined;
  /** The lane of `NO_ROW` always exists. The lane of a row exists while it has requests. */
  readonly #lanes = new Map<string, Lane>();

  constructor(store: AnyStore, settings: TableSettings, owner: LanesOwner) {
    this.#owner = owner;
    this.#host = {
      store,
      settings,
      limits: {
        command: new TimeLimit(settings.clock, settings.commandTimeoutMs),
        connect: new TimeLimit(settings.clock, settings.connectTimeoutMs),
      },
      reconnectRule: new ReconnectRule(settings.clock, settings.connectTimeoutMs),
      rejections: new Outage(settings.clock),
      replacedAtMs: Number.NEGATIVE_INFINITY,
      isTableChecked: false,
      abandonedAtMs: undefined,
      onUnreachable: (error) => {
        for (const { queue } of this.#lanes.values()) queue.reject(error);
      },
    };
    this.#slots = new Slots(store.concurrency ?? Number.POSITIVE_INFINITY);
    this.#sharedConnector = store.concurrency ? this.#newConnector() : undefined;
    this.#open(NO_ROW);
  }

  of(name: string): Lane {
    const key = this.#host.store.concurrency ? name : NO_ROW;
    return this.#lanes.get(key) ?? this.#open(key);
  }

  disconnectIfIdle(): void {
    if (this.#lanes.size === 1) this.of(NO_ROW).disconnectIfIdle();
  }

  close(error: unknown): void {
    for (const lane of this.#lanes.values()) lane.close(error);
    this.#host.limits.command.stop();
    this.#host.limits.connect.stop();
  }

  #open(key: string): Lane {
    const lane = new Lane({
      jobs: this.#owner.jobs,
      slots: this.#slots,
      sessions: new Sessions(this.#host, () => this.#sharedConnector ?? this.#newConnector()),
      onIdle: () => {
        if (key !== NO_ROW && !lane.isSending) this.#lanes.delete(key);
        this.#owner.onIdle();
      },
    });
    this.#lanes.set(key, lane);
    return lane;
  }

  #newConnector(): Connector {
    const { store, settings, limits } = this.#host;
    return new Connector(store, settings, limits);
  }
}
