import type { ServerResponse } from "node:http";
import { LockError, type LockErrorCode } from "@holdfast/core";
import { type ArgumentsHost, Catch, type ExceptionFilter, Logger } from "@nestjs/common";

const CONFLICT = { statusCode: 409, message: "Conflict" };
const UNAVAILABLE = { statusCode: 503, message: "Service Unavailable" };

/** Errors of calls that did not get their lock. After `LEASE_LOST`, the work has run and a retry may not be safe. */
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
 * @example
 * ```ts
 * app.useGlobalFilters(new LockExceptionFilter());
 * ```
 * @throws {LockError} The caught error, outside an HTTP request.
 */
export class LockExceptionFilter implements ExceptionFilter<LockError> {
  catch(error: LockError, host: ArgumentsHost): void {
    const response = RESPONSES.get(error.code);
    if (response === undefined || host.getType() !== "http") throw error;
    if (response === UNAVAILABLE) new Logger("Holdfast").error(`${error.code}: ${error.message}`);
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

/** NestJS selects a filter with `instanceof`, so this class decides which errors it receives. */
// biome-ignore lint/complexity/noStaticOnlyClass: `@Catch` takes a class.
class HandledLockError {
  static [Symbol.hasInstance](value: unknown): boolean {
    return LockError.is(value) && RESPONSES.has(value.code);
  }
}

Catch(HandledLockError)(LockExceptionFilter);
