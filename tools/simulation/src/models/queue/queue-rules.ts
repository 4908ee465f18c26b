/** The rules of the queue protocol. A broken variant disables one rule to show that it is needed. */
export interface QueueRules {
  /** A notification counts only if its token is above the fence counter in the last confirmation. */
  readonly tokenAboveBasis: boolean;
  /** A grant by notification is valid from when the last confirmed request was sent, not from its receipt. */
  readonly countsFromBasis: boolean;
  /** A tombstone blocks a delayed join. */
  readonly seesTombstones: boolean;
  /** A heartbeat grants a free lock to the first waiter. */
  readonly beatsPump: boolean;
  /** An in-doubt release removes the queue entry. */
  readonly leavesQueue: boolean;
}

export const QUEUE_RULES: QueueRules = {
  tokenAboveBasis: true,
  countsFromBasis: true,
  seesTombstones: true,
  beatsPump: true,
  leavesQueue: true,
};

/** The bounds of an exploration. */
export interface QueueScope {
  /** The number of clock ticks. */
  readonly ticks: number;
  /** The number of times that the driver can resend each join. */
  readonly copies: 0 | 1;
  /** Whether a notification can be delivered twice. */
  readonly doubles: boolean;
}
