import type { LockManager } from "@holdfast/core";

/** Publishes a page unless another process is doing so. The store should check the token. */
export async function publishOnce(
  locks: LockManager,
  page: string,
  publish: (fencingToken: bigint | undefined) => Promise<void>,
): Promise<"published" | "skipped"> {
  const { ran } = await locks.tryUsing(`pages/${page}`, (lease) => publish(lease.fencingToken));
  return ran ? "published" : "skipped";
}
