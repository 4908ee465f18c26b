/** Where a run saves its result. */
export interface OutputFiles {
  /** The path of the JSON result, or `-` for standard output. */
  readonly json: string | undefined;
  /** The path of the HTML report. */
  readonly html: string | undefined;
}
