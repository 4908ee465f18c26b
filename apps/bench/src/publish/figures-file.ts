/** The result in `docs/benchmarks` from which the manual's figures are generated. */
export const FIGURES_FILE = "published.json";

/** The result of `--workload --peers` beside it, which is measured separately. */
export const WORKLOAD_FILE = "workload.json";

/** The same workload on PostgreSQL, with the round trip and the commit time of a hosted server. */
export const HOSTED_FILE = "hosted.json";
