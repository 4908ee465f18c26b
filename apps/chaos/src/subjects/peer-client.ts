import { setTimeout as sleep } from "node:timers/promises";
import type { AcquireRequest, Holding, Refused, SubjectClient, Target } from "../subject.ts";
import type { Strategy } from "./peers.ts";

/** The benchmark's wrapper for a library. */
type LockClient = Awaited<ReturnType<Strategy["open"]>>;

/** Longer than a fault period plus a calm period. A call that is still pending after this time is hung. */
const HANG_MS = 40_000;
/** The pause before retrying an acquire that the library gave up on. */
const RETRY_MS = 100;
/** How long close() waits for pending releases. */
const CLOSE_MS_MAX = 3_000;

/** Library-specific limits. */
export interface PeerTraits {
  /** The shortest TTL that the library accepts. Default: 0. */
  readonly ttlMsMin?: number | undefined;
  /** The time after which a pending call is reported as hung. Default: {@link HANG_MS}. */
  readonly hangMs?: number | undefined;
}

/** Opens a client of another library. */
export async function openPeer(
  strategy: Strategy,
  traits: PeerTraits,
  { urls, onHang }: Pick<Target, "onHang"> & { readonly urls: readonly string[] },
): Promise<SubjectClient> {
  return new PeerClient(await strategy.open({ urls }), traits, onHang);
}

/**
 * Adapts another library to {@link SubjectClient}. Most libraries accept neither a timeout nor a signal, so a cancelled
 * acquire is abandoned and a late grant is released immediately. No library reports whether a failed call took effect,
 * so every failure has an unknown outcome.
 */
class PeerClient implements SubjectClient {
  readonly #client: LockClient;
  readonly #ttlMsMin: number;
  readonly #hangMs: number;
  readonly #onHang: (call: string) => void;
  readonly #closing = new AbortController();
  readonly #closed = Promise.withResolvers<"unknown">();
  readonly #held = new Set<Holding>();
  /** Pending releases. */
  readonly #releases = new Set<Promise<unknown>>();

  constructor(client: LockClient, traits: PeerTraits, onHang: (call: string) => void) {
    this.#client = client;
    this.#ttlMsMin = traits.ttlMsMin ?? 0;
    this.#hangMs = traits.hangMs ?? HANG_MS;
    this.#onHang = onHang;
  }

  async acquire(request: AcquireRequest): Promise<Holding | Refused> {
    const { waitMs, signal } = request;
    if (signal?.aborted === true) return { refused: "fail", detail: "aborted" };
    using limit = new WaitLimit({ waitMs, signals: [signal, this.#closing.signal] });
    for (;;) {
      const outcome = await this.#attempt(request, limit);
      // Retry if the library gave up before the caller's timeout.
      const shouldRetry = waitMs !== undefined && !limit.isOver;
      if (!("refused" in outcome) || !shouldRetry) return outcome;
      await Promise.race([sleep(RETRY_MS), limit.over]);
      if (limit.isOver) return outcome;
    }
  }

  async #attempt({ name, ttlMs }: AcquireRequest, limit: WaitLimit): Promise<Holding | Refused> {
    const options = { ttlMs: Math.max(ttlMs, this.#ttlMsMin), signal: limit.signal };
    const call = this.#watched(
      `acquire of ${name}`,
      async () => await this.#client.acquire(name, options),
    );
    const cancelled = limit.over.then((detail): Refused => ({ refused: "unknown", detail }));
    const outcome = await Promise.race([call.then((held) => ({ held }), refusal), cancelled]);
    if ("held" in outcome) return this.#holding(name, outcome.held);
    void call.then(
      (held) => this.#release(name, held),
      () => {},
    );
    return outcome;
  }

  async close(): Promise<void> {
    this.#closing.abort();
    for (const holding of this.#held) void holding.release();
    const late = sleep(CLOSE_MS_MAX, undefined, { ref: false });
    await Promise.race([Promise.all(this.#releases), late]);
    await this.#client.close().catch(() => {});
    // A closed driver may never settle its pending calls.
    this.#closed.resolve("unknown");
  }

  #holding(name: string, held: unknown): Holding {
    const client = this.#client;
    const holding: Holding = {
      name,
      ...(client.onLost && {
        onLost: (notify) => client.onLost?.(held, () => notify("reported by the library")),
      }),
      ...(client.validForMs && {
        validForMs: () => client.validForMs?.(held) ?? 0,
        isValid: () => (client.validForMs?.(held) ?? 0) > 0,
      }),
      release: () => {
        this.#held.delete(holding);
        return this.#release(name, held);
      },
    };
    this.#held.add(holding);
    return holding;
  }

  /** Every failure is `unknown`, because the lock may have expired or the response may have been lost. */
  async #release(name: string, held: unknown): Promise<"ok" | "unknown"> {
    const call = this.#watched(
      `release of ${name}`,
      async () => await this.#client.release(name, held),
    ).then(
      () => "ok" as const,
      () => "unknown" as const,
    );
    const outcome = Promise.race([call, this.#closed.promise]);
    this.#releases.add(outcome);
    return await outcome.finally(() => this.#releases.delete(outcome));
  }

  /** Reports a call that is still pending after `hangMs`. The timer does not keep the process alive. */
  async #watched<Result>(what: string, call: () => Promise<Result>): Promise<Result> {
    const notify = (): void => this.#onHang(`${what}: no response for ${this.#hangMs} ms`);
    const timer = setTimeout(notify, this.#hangMs).unref();
    try {
      return await call();
    } finally {
      clearTimeout(timer);
    }
  }
}

/** Ends a wait when its timeout expires or one of its signals aborts. */
class WaitLimit implements Disposable {
  /** Resolves with the reason when the wait ends. */
  readonly over: Promise<string>;
  readonly #timer: NodeJS.Timeout | undefined;
  readonly #signals: readonly AbortSignal[];
  readonly #end: (why: string) => void;
  readonly #ending = new AbortController();

  constructor({ waitMs, signals }: WaitLimitOptions) {
    const { promise, resolve } = Promise.withResolvers<string>();
    this.over = promise;
    this.#end = (why) => {
      this.#ending.abort();
      resolve(why);
    };
    this.#timer = waitMs === undefined ? undefined : setTimeout(this.#end, waitMs, "timed out");
    this.#signals = signals.filter((signal) => signal !== undefined);
    for (const signal of this.#signals) signal.addEventListener("abort", this.#abort);
  }

  get isOver(): boolean {
    return this.#ending.signal.aborted;
  }

  /** Aborts when the wait ends. */
  get signal(): AbortSignal {
    return this.#ending.signal;
  }

  readonly #abort = (): void => this.#end("aborted");

  [Symbol.dispose](): void {
    clearTimeout(this.#timer);
    for (const signal of this.#signals) signal.removeEventListener("abort", this.#abort);
  }
}

interface WaitLimitOptions {
  readonly waitMs: number | undefined;
  readonly signals: readonly (AbortSignal | undefined)[];
}

function refusal(error: unknown): Refused {
  const detail = error instanceof Error ? `${error.name}: ${error.message}` : String(error);
  return { refused: "unknown", detail };
}
