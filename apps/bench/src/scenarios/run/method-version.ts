/**
 * Increase this when a change to a workload or its warm-up moves the figures, so that `--compare` reports it. Method 1
 * measured `acquire` on repeated names, and its results do not record their method. Method 2 measured free locks in
 * one slice per round, and method 3 without `waitMs`, on one client. Method 4 rotated the order, and started the control last.
 */
export const METHOD_VERSION = 5;
