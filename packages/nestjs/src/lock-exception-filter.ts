import type { EventEmitter } from "node:events";
import type { ServerResponse } from "node:http";
import { LockError, type LockErrorCode } from "@holdfast/core";
import { type ArgumentsHost, Catch, type ExceptionFilter, Logger } from "@nestjs/common";

const CONFLICT = { statusCode: 409, message: "Conflict" };
const UNAVAILABLE = { statusCode: 503, message: "Service Unavailable" };

/**
 * Errors of calls that did not get their lock, although `PROVIDER_CLOSED` can also come from work that a shutdown
 * interrupted. After `LEASE_LOST`, the work has run and a retry may not be safe.
 */
const RESPONSES = new Map<LockErrorCode, typeof CONFLICT>([
  ["WAIT_TIMEOUT", CONFLICT],
  ["BACKEND_UNAVAILABLE", UNAVAILABLE],
  ["BACKEND_REJECTED", UNAVAILABLE],
  ["NO_QUORUM", UNAVAILABLE],
  ["LIMIT_EXCEEDED", UNAVAILABLE],
  ["PROVIDER_CLOSED", UNAVAILABLE],
]);

/** A response of Express or a reply of Fastify. Fastify passes a plain Node.js response for an error in middleware. */
interface Reply extends ServerResponse {
  readonly raw?: ServerResponse;
  status?(statusCode: number): { send(body: object): unknown };
}

/**
 * Responds to an HTTP request with 409 if its lock is held (`WAIT_TIMEOUT`), and with 503 if locks are unavailable. The
 * body has the error's `code`, but not its message, which can name locks and servers. Other errors are not caught.
 *
 * The client of a WebSocket gateway receives an `exception` event. Microservices and GraphQL keep their default handling.
 *
 * @example
 * ```ts
 * app.useGlobalFilters(new LockExceptionFilter());
 * ```
 * @throws {LockError} If `catch` is called directly with an error that the filter does not handle.
 */
export class LockExceptionFilter implements ExceptionFilter<LockError> {
  catch(error: LockError, host: ArgumentsHost): void {
    const response = RESPONSES.get(error.code);
    if (response === undefined) throw error;
    // Rethrowing would leave a microservice's client without a reply, and is an uncaught exception in a gateway.
    if (host.getType() === "ws") {
      log(error);
      const event = { status: "error", message: response.message, code: error.code };
      host.switchToWs().getClient<Partial<EventEmitter>>().emit?.("exception", event);
    }
    if (host.getType() !== "http") return;
    if (response === UNAVAILABLE) log(error);
    const body = { ...response, code: error.code };
    const reply = host.switchToHttp().getResponse<Reply>();
    const raw = reply.raw ?? reply;
    if (raw.headersSent) {
      if (!raw.writableEnded) raw.destroy();
    } else if (reply.status !== undefined) {
      reply.status(body.statusCode).send(body);
    } else {
      raw.writeHead(body.statusCode, { "Content-Type": "application/json" });
      raw.end(JSON.stringify(body));
    }
  }
}

function log({ code, message }: LockError): void {
  new Logger("Holdfast").error(`${code}: ${message}`);
}

/** NestJS selects a filter with `instanceof`, so this class decides which errors it receives. */
// biome-ignore lint/complexity/noStaticOnlyClass: `@Catch` takes a class.
class HandledLockError {
  static [Symbol.hasInstance](value: unknown): boolean {
    return LockError.is(value) && RESPONSES.has(value.code);
  }
}

Catch(HandledLockError)(LockExceptionFilter);
