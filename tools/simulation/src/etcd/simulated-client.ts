import { EventEmitter } from "node:events";
import type { EtcdClient } from "@holdfast/etcd";
import type { LeaseRequest, Request, Result, WatchRequest, WatchResponse } from "./messages.ts";

/** The connection of a simulated client. */
export interface Transport {
  call(request: Request, respond: (result: Result) => void): void;
  /** Opens a watch stream, and returns the function that adds a watcher to it. */
  openWatch(respond: (response: WatchResponse | Error) => void): (request: WatchRequest) => void;
}

/** Creates the part of an etcd3 client that the adapter calls. Like the provider's own clients, it never resends a request. */
export function simulatedClient(transport: Transport): EtcdClient {
  const call = <Response>(request: Request): Promise<Response> =>
    new Promise((resolve, reject) => {
      transport.call(request, (result) =>
        result instanceof Error ? reject(result) : resolve(result as Response),
      );
    });
  return {
    kv: {
      range: (body) => call({ method: "range", body }),
      txn: (body) => call({ method: "txn", body }),
      deleteRange: () => Promise.reject(new Error("deleteRange is not simulated")),
    },
    leaseClient: {
      leaseGrant: (body) => call({ method: "leaseGrant", body }),
      leaseRevoke: (body) => call({ method: "leaseRevoke", body }),
      leaseTimeToLive: (body) => call({ method: "leaseTimeToLive", body }),
      leaseKeepAlive: async () =>
        new Stream<LeaseRequest>(
          (respond) => (body) => transport.call({ method: "leaseKeepAlive", body }, respond),
        ),
    },
    watchClient: {
      watch: async () =>
        new Stream<{ create_request?: WatchRequest }>((respond) => {
          const watch = transport.openWatch(respond);
          return ({ create_request = {} }) => watch(create_request);
        }),
    },
    close: () => undefined,
  };
}

class Stream<Sent> extends EventEmitter {
  readonly write: (message: Sent) => void;

  constructor(open: (respond: (message: object) => void) => (message: Sent) => void) {
    super();
    this.write = open((message) => this.emit(message instanceof Error ? "error" : "data", message));
  }

  end(): void {
    // The adapter ends watch streams from a real timer, so any effect would make the run depend on real time.
  }

  cancel(): void {
    this.end();
  }
}
