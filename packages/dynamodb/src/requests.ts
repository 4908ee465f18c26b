import { setMaxListeners } from "node:events";
import { type Clock, systemClock } from "@holdfast/core";
import { parseRetryAfter, type StoreFault, type TimeBound } from "@holdfast/core/lease-table";
import { failIfBusy, INSIDE_RETRIES } from "./busy-item.ts";
import type { CredentialSource } from "./credential-source.ts";
import type { Client, Driver, Handler, Operation } from "./dynamodb-client.ts";
import type { CheckedOptions } from "./dynamodb-options.ts";
import { faultOf, NOT_FOUND, RequestError } from "./request-error.ts";

/** The codes of errors that occur before any byte of a request is sent. */
const NOT_SENT = /^(ECONNREFUSED|ENOTFOUND|EAI_AGAIN)$/;
/** Longer than the renewal interval of the default TTL. */
const IDLE_MS = 15_000;

/** What is known about the latest HTTP exchange of a command. The SDK may make several. */
interface Exchange {
  dateMs?: number | undefined;
  retryAfterMs?: number | undefined;
  /** Set if the request may have been applied. It describes the failure in case no result follows. */
  doubt?: StoreFault | undefined;
}

/** What the connections of one provider share. */
interface Shared {
  readonly timeBound: TimeBound;
  readonly credentials: CredentialSource;
  readonly server: {
    /** Where the latest request went. The SDK selects the endpoint for each request. */
    address: string | undefined;
    /** True from a socket error until the next response. */
    isFailing: boolean;
  };
}

/** Sends commands for one table, and feeds the time bound. Rejects with a {@link RequestError}. */
export class Requests {
  readonly timeBound: TimeBound;
  readonly #driver: Driver;
  readonly #options: CheckedOptions;
  readonly #client: Client;
  readonly #credentials: CredentialSource;
  readonly #credentialProvider: unknown;
  readonly #server: Shared["server"];
  readonly #controller = new AbortController();
  readonly #clock: Clock;
  #respondedAtMs = Number.NEGATIVE_INFINITY;
  /** Whether the SDK may retry after a socket error. */
  #mayRetry: boolean;

  constructor(driver: Driver, options: CheckedOptions, shared: Shared) {
    const { client, region, endpoint } = options;
    const inherited = shared.credentials.take();
    const credentials = inherited ?? options.credentials;
    const configuration = Object.entries({ region, endpoint, credentials }).filter(
      ([, value]) => value !== undefined,
    );
    this.timeBound = shared.timeBound;
    this.#credentials = shared.credentials;
    this.#server = shared.server;
    this.#driver = driver;
    this.#options = options;
    this.#clock = options.clock ?? systemClock;
    this.#client =
      (client as Client | undefined) ?? driver.createClient(Object.fromEntries(configuration));
    this.#mayRetry = !shared.server.isFailing;
    this.#credentialProvider = inherited ?? this.#client.config?.credentials;
    setMaxListeners(0, this.#controller.signal);
  }

  /** True if the server or a gateway may have closed the sockets since the last response. */
  get isIdle(): boolean {
    return this.#clock.monotonicMs() - this.#respondedAtMs > IDLE_MS;
  }

  /** Returns the command's output, and the `Date` of the response in milliseconds. */
  async send<Output>(
    operation: Operation,
    input: object = {},
  ): Promise<Output & { readonly dateMs: number | undefined }> {
    const command = this.#driver.createCommand(operation, {
      TableName: this.#options.table,
      ...input,
    });
    const exchange: Exchange = {};
    command.middlewareStack.add((next) => failIfBusy(next, operation), INSIDE_RETRIES);
    // The lowest priority of the last step runs next to the HTTP handler, once for each of the SDK's attempts.
    command.middlewareStack.add((next) => this.#observed(next, operation, exchange), {
      step: "deserialize",
      priority: "low",
    });
    const wasAccepted = this.#credentials.isAccepted;
    try {
      const output = await this.#client.send(command, { abortSignal: this.#controller.signal });
      this.#credentials.onAccepted();
      return { ...(output as Output), dateMs: exchange.dateMs };
    } catch (error) {
      const fault = this.#credentials.faultOf(error, wasAccepted) ?? faultOf(error, operation);
      if (fault.reason === NOT_FOUND) throw this.missingTableError();
      this.#credentials.onFault(fault);
      throw new RequestError({ ...(exchange.doubt ?? fault), retryAfterMs: exchange.retryAfterMs });
    }
  }

  missingTableError(): RequestError {
    const { table, createTable } = this.#options;
    const text = `the table ${table} does not exist in this region; create it as holdfast schema prints, or set createTable=true`;
    return new RequestError(
      createTable
        ? {
            kind: "passing",
            reason: NOT_FOUND,
            text: `the table ${table} is not ready`,
            recovery: "create-table",
          }
        : { kind: "permanent", reason: NOT_FOUND, text },
    );
  }

  /** Aborts all requests, and closes the sockets unless the client is the user's. */
  destroy(): void {
    this.#controller.abort();
    if (this.#options.client === undefined) this.#client.destroy();
  }

  /**
   * The SDK may repeat an update that was rejected, but not one that may have been applied. Its first copy could still
   * arrive after the release and take the lock again. Core handles an unknown outcome with a tombstone.
   */
  #observed(next: Handler, operation: Operation, exchange: Exchange): Handler {
    const isUpdate = operation === "UpdateItem";
    return async (request) => {
      if (exchange.doubt !== undefined) throw new RequestError(exchange.doubt);
      this.#credentials.onSigned(this.#credentialProvider);
      this.#server.address = addressOf(request);
      const onResponse = this.timeBound.startRequest();
      try {
        const result = await next(request);
        const { statusCode, headers } = result.response;
        this.#respondedAtMs = this.#clock.monotonicMs();
        this.#mayRetry = true;
        this.#server.isFailing = false;
        // A proxy's error page has the proxy's time.
        const isFromService = statusCode < 300 || headers["x-amzn-requestid"] !== undefined;
        exchange.dateMs = isFromService ? onResponse(headers["date"]) : undefined;
        exchange.retryAfterMs = parseRetryAfter(headers["retry-after"]);
        if (isUpdate && (statusCode < 400 || statusCode >= 500)) {
          const text = `the response to an update, with HTTP status ${statusCode}, has no result`;
          exchange.doubt = { kind: "unknown", reason: `HTTP_${statusCode}`, text };
        }
        return result;
      } catch (error) {
        throw this.#onSocketError(error, operation, exchange);
      }
    };
  }

  /** Returns the error to throw. The SDK retries its own, but not a {@link RequestError}. */
  #onSocketError(error: unknown, operation: Operation, exchange: Exchange): unknown {
    // The other idle sockets are probably broken too.
    this.#respondedAtMs = Number.NEGATIVE_INFINITY;
    this.#server.isFailing = true;
    const fault = faultOf(error, operation);
    if (operation === "UpdateItem" && fault.kind !== "permanent" && !NOT_SENT.test(fault.reason)) {
      exchange.doubt = { ...fault, kind: "unknown" };
    }
    // A retry replaces a stale socket. A connection that is opened during an outage leaves the backoff to core (G-21).
    return this.#mayRetry ? error : new RequestError(fault);
  }
}

function addressOf(exchange: unknown): string | undefined {
  const { hostname, port } = Object(Object(exchange).request);
  return port === undefined ? hostname : `${hostname}:${port}`;
}
