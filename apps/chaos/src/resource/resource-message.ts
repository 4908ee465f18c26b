/** A write if `value` is set, and otherwise a read. */
export interface ResourceRequest {
  readonly id: number;
  readonly name: string;
  /** The fencing token in decimal. A request without a token is always accepted. */
  readonly token?: string;
  /** True for a shared lock, whose token does not fence out other holders. */
  readonly isShared?: boolean;
  readonly value?: number;
}

/** The current value, and whether the request passed the token check. */
export interface ResourceReply {
  readonly id: number;
  readonly isAccepted: boolean;
  readonly value: number;
}
