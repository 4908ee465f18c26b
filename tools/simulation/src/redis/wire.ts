/**
 * The transport between a simulated client and the simulated network, with the semantics of TCP. On each connection,
 * commands and replies stay in order, but can be delayed or lost. Handlers are never called synchronously.
 */
export interface Wire {
  /** Opens a connection, which ends with one call of `down` or with `close`. */
  connect(handlers: WireHandlers): WireConnection;
}

/** The events of a connection. */
export interface WireHandlers {
  /** Called at most once, when the connection is established and before any reply. */
  up(): void;
  /** Receives the next reply or a `PushMessage`. An `Error` is an error reply. */
  reply(reply: unknown): void;
  /** The connection failed or was lost. No other call follows. */
  down(error: Error): void;
}

export interface WireConnection {
  /** Must not be called before `up`. Does nothing after `down` or `close`. */
  send(command: readonly string[]): void;
  /** Closes the connection, after which no handler is called. Commands that were sent can still arrive. */
  close(): void;
}
