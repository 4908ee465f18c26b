import type { ServerSource } from "./server-source.ts";

/** Features that only some server sources support. Tests use these to decide what to skip. */
export interface ServerCapabilities {
  /** Whether a client on this machine can reach the server by a Unix socket. */
  readonly unixSocket: boolean;
  /** Whether the server's wall clock can be adjusted, provided that `clockShim()` is available. */
  readonly clock: boolean;
}

const capabilities: Readonly<Record<ServerSource, ServerCapabilities>> = {
  // The host cannot reach a socket in the container, and the container cannot read the host's clock file.
  docker: { unixSocket: false, clock: false },
  local: { unixSocket: true, clock: true },
};

export function serverCapabilities(source: ServerSource): ServerCapabilities {
  return capabilities[source];
}
