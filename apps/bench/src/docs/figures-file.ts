/** The result in `docs/benchmarks` from which the manual's figures are generated. */
export const FIGURES_FILE = "published.json";
