/** Sends a typical client request to one server. */
export interface ProbeClient {
  /** Resolves with the server's wall-clock time, if available. Rejects with the client's error. */
  send(): Promise<number | undefined>;
  close(): Promise<void>;
}

export type ProbeClientClass = new (at: {
  readonly host: string;
  readonly port: number;
}) => ProbeClient;
