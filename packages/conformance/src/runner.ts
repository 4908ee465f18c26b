/**
 * The test runner functions that the suite uses. Pass `{ describe, test, after: afterAll }` for
 * Vitest or Jest, and `{ describe, test, after }` for `node:test`.
 */
export interface Runner {
  describe(title: string, body: () => void): unknown;
  readonly test: RunnerTest;
  /** Registers a hook that runs after the last test of the enclosing `describe`. */
  after(body: () => Promise<void>): unknown;
}

/** Registers a test. `skip` registers a test that is reported but not run. */
export interface RunnerTest {
  (title: string, body: () => Promise<void>): unknown;
  skip(title: string, body: () => Promise<void>): unknown;
  /** Registers a test that runs beside its neighbors. Only the `concurrency` option needs it. */
  readonly concurrent?: (title: string, body: () => Promise<void>) => unknown;
}
