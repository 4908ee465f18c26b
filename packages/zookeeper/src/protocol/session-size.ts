/**
 * The most bytes of ephemeral paths in one session. When a session ends, the leader writes all of its paths into one
 * `CloseSessionTxn` without checking the size. A server that reads the transaction back, from its log or from the
 * leader, fails if it exceeds `jute.maxbuffer` (default: 1,048,575) plus `zookeeper.jute.maxbuffer.extrasize` (default:
 * the same again, but can be as low as 1,024).
 */
export const SESSION_BYTES_MAX = 1_000_000;

const LENGTH_FIELD_BYTES = 4;
/** Ten digits, and a minus sign after the counter has overflowed. */
const SEQUENCE_BYTES_MAX = 11;

/** The size that a sequential node adds to the transaction that ends its session. */
export function sessionBytes(parent: string, prefix: string): number {
  return LENGTH_FIELD_BYTES + Buffer.byteLength(`${parent}/${prefix}`) + SEQUENCE_BYTES_MAX;
}
