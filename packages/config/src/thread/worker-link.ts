import type { MessagePort, Worker } from "node:worker_threads";
import { systemClock, type Timer } from "@holdfast/core";
import { startPatientTimer, withoutAsyncContext } from "@holdfast/core/provider";
import { fromErrorRecord } from "./error-record.ts";
import { hidingPreloads } from "./preloads.ts";
import {
  type CallMessage,
  FAILED,
  HEARTBEAT_MS,
  type Methods,
  type Notice,
  PENDING,
  PROTOCOL_VERSION,
  type StartData,
  type WorkerMessage,
} from "./protocol.ts";

// Not imported, because bundlers would try to resolve the argument of `new Worker`.
const threads = process.getBuiltinModule("node:worker_threads");

/** V8 would let the young generation grow to 48 MB, although requests are small and short-lived. */
const RESOURCE_LIMITS = { maxYoungGenerationSizeMb: 3 };
/** A worker that takes longer to start, or to respond to a heartbeat, is terminated. */
const RESPONSE_MS_MAX = 30_000;
/** Limits how long a synchronous call blocks the main thread. The worker normally needs less than a millisecond. */
const SYNCHRONOUS_MS_MAX = 5_000;
/** If the clock falls this far behind the uptime of the process, fake timers have stopped it or were removed. */
const CLOCK_LAG_MS_MAX = 10;

export type Result<Method extends keyof Methods> = Awaited<ReturnType<Methods[Method]>>;

/** The callbacks of a call. They run synchronously, in the order of the worker's messages. */
export interface PendingCall<Value> {
  resolve(value: Value): void;
  reject(error: Error): void;
}

interface LinkOwner {
  onNotice(notice: Notice): void;
  /** Returns the error for the pending calls. If `wasReady` is false, the worker has executed none of them. */
  onEnd(reason: string, wasReady: boolean): () => Error;
  /** Called when the thread has exited. A blocking system call can delay this until long after `onEnd`. */
  onExit(): void;
}

/** One worker and the port to it. The worker keeps the process alive only while a call is pending. */
export class WorkerLink {
  readonly #owner: LinkOwner;
  readonly #worker: Worker;
  readonly #port: MessagePort;
  readonly #pending = new Map<number, PendingCall<never>>();
  /** The timer of the next heartbeat, or the timeout of the start or of the current heartbeat. */
  #timer: Timer | undefined;
  #state: "starting" | "ready" | "ended" = "starting";
  #lastId = 0;
  /** The furthest that the clock has been ahead of the uptime since the last `resetClock`. */
  #clockLeadMs = Number.NEGATIVE_INFINITY;

  /** Throws if the runtime cannot create a worker. */
  constructor(file: string, data: Pick<StartData, "backend" | "blockedMsMax">, owner: LinkOwner) {
    const { port1, port2: port } = new threads.MessageChannel();
    const workerData: StartData = { ...data, holdfastProtocol: PROTOCOL_VERSION, port };
    this.#owner = owner;
    this.#port = port1;
    // The program's own flags, such as --eval or --import, are not meant for this worker.
    const options = { execArgv: [], name: "holdfast", resourceLimits: RESOURCE_LIMITS };
    this.#worker = hidingPreloads(
      () => new threads.Worker(file, { ...options, workerData, transferList: [port] }),
    );
    this.#worker.on("error", (error) => this.#onExit(this.#describe(error)));
    this.#worker.on("exit", (code) => {
      owner.onExit();
      this.#onExit(`it exited with code ${code}`);
    });
    this.#worker.unref();
    port1.on("message", (message: WorkerMessage) => this.#receive(message));
    // The port closes before the worker reports why, and the pending calls need that report.
    port1.on("close", () => this.#pending.size > 0 && this.#worker.ref());
    port1.unref();
    this.#expectResponse();
  }

  call<Method extends keyof Methods>(
    method: Method,
    args: Parameters<Methods[Method]>,
    pending: PendingCall<Result<Method>>,
  ): void {
    this.#post(method, ++this.#lastId, args);
    if (this.#pending.set(this.#lastId, pending).size > 1) return;
    this.#port.ref();
    this.#scheduleHeartbeat();
  }

  /** Posts a call without a response. The worker receives it even if this thread blocks next. */
  send<Method extends keyof Methods>(method: Method, ...args: Parameters<Methods[Method]>): void {
    this.#post(method, 0, args);
  }

  /** Blocks until the worker has executed `outliveProcess`, and returns whether it succeeded. */
  outliveProcess(claim: Parameters<Methods["outliveProcess"]>[0]): boolean {
    const cell = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
    this.send("outliveProcess", claim, cell);
    Atomics.wait(cell, 0, PENDING, SYNCHRONOUS_MS_MAX);
    return ![PENDING, FAILED].includes(Atomics.load(cell, 0));
  }

  /** Processes the messages that have arrived, without waiting for the event loop. */
  drain(): void {
    while (this.#state !== "ended") {
      const next = threads.receiveMessageOnPort(this.#port);
      if (next === undefined) return;
      withoutAsyncContext(() => this.#receive(next.message));
    }
  }

  /** Terminates the worker and rejects the pending calls. Resolves when the thread has stopped. */
  async end(reason: string): Promise<void> {
    if (this.#state === "ended") return;
    const wasReady = this.#state === "ready";
    this.#state = "ended";
    this.#timer?.cancel();
    this.#port.close();
    const toError = this.#owner.onEnd(reason, wasReady);
    for (const { reject } of this.#pending.values()) reject(toError());
    this.#pending.clear();
    await this.#worker.terminate();
  }

  /** A call can wait in the backend's queue for any time, so only a heartbeat can show that the worker has stalled. */
  #scheduleHeartbeat(): void {
    this.#timer ??= systemClock.setTimer(HEARTBEAT_MS, () => this.#sendHeartbeat(), { ref: false });
  }

  #sendHeartbeat(): void {
    this.#timer = undefined;
    if (this.#pending.size === 0) return;
    this.#expectResponse();
    this.call("syncClock", [], { resolve: () => this.#onResponse(), reject: () => undefined });
  }

  #expectResponse(): void {
    const onTimeout = (): void => {
      this.drain();
      if (this.#timer === timer) void this.end(`it did not respond within ${RESPONSE_MS_MAX} ms`);
    };
    const timer = startPatientTimer(systemClock, RESPONSE_MS_MAX, onTimeout, { ref: false });
    this.#timer = timer;
  }

  #onResponse(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
    if (this.#pending.size > 0) this.#scheduleHeartbeat();
  }

  #post(method: keyof Methods, id: number, args: readonly unknown[]): void {
    const nowMs = systemClock.monotonicMs();
    this.#checkClock(nowMs);
    this.#port.postMessage([method, id, nowMs, ...args] satisfies CallMessage);
  }

  /** The worker cannot tell a clock that fell behind from a delayed message. Fake timers leave the uptime alone. */
  #checkClock(nowMs: number): void {
    const leadMs = nowMs - process.uptime() * 1_000;
    const hasFallenBehind = leadMs < this.#clockLeadMs - CLOCK_LAG_MS_MAX;
    if (hasFallenBehind) this.#port.postMessage(["resetClock", 0, nowMs] satisfies CallMessage);
    this.#clockLeadMs = hasFallenBehind ? leadMs : Math.max(this.#clockLeadMs, leadMs);
  }

  #receive(message: WorkerMessage): void {
    if (this.#state === "ended") return;
    switch (message[0]) {
      case "value":
        this.#take(message[1])?.resolve(message[2] as never);
        break;
      case "error":
        this.#take(message[1])?.reject(fromErrorRecord(message[2]));
        break;
      case "ready":
        this.#state = "ready";
        this.#onResponse();
        // Calls that were posted during the start give the worker only a poor estimate of this thread's clock.
        this.send("syncClock");
        break;
      case "ending":
        void this.end(message[1]);
        break;
      default:
        this.#owner.onNotice(message);
    }
  }

  #take(id: number): PendingCall<never> | undefined {
    const pending = this.#pending.get(id);
    this.#pending.delete(id);
    if (this.#pending.size === 0) this.#port.unref();
    return pending;
  }

  /** The worker's last messages still count. */
  #onExit(reason: string): void {
    this.drain();
    void this.end(reason);
  }

  /** An error of a running worker can contain a holder ID. An error during the start explains a broken bundle. */
  #describe(error: unknown): string {
    const { name, code, message } = Object(error) as NodeJS.ErrnoException;
    return this.#state === "starting" ? String(message).replace(/\n.*/s, "") : (code ?? name);
  }
}
