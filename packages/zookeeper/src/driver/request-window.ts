/**
 * The most requests that one connection has on the server. Above `globalOutstandingLimit` (default: 1,000), a server
 * throttles all of its clients.
 */
const SENT_COUNT_MAX = 256;

interface Request {
  readonly send: () => void;
  readonly cancel: () => void;
  next?: Request;
}

/** Limits the unanswered requests of a connection. Further requests wait, and are sent in their original order. */
export class RequestWindow {
  #sentCount = 0;
  #first: Request | undefined;
  #last: Request | undefined;

  add(request: Request): void {
    if (this.#sentCount < SENT_COUNT_MAX) {
      this.#sentCount += 1;
      request.send();
      return;
    }
    if (this.#last === undefined) this.#first = request;
    else this.#last.next = request;
    this.#last = request;
  }

  onResponse(): void {
    const request = this.#shift();
    if (request === undefined) this.#sentCount -= 1;
    else request.send();
  }

  cancelUnsent(): void {
    for (let request = this.#shift(); request; request = this.#shift()) request.cancel();
  }

  #shift(): Request | undefined {
    const request = this.#first;
    this.#first = request?.next;
    if (this.#first === undefined) this.#last = undefined;
    return request;
  }
}
