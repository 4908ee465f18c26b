/** A running callback of a library's `using`. */
export interface HeldRoutine<Given = AbortSignal, Result = void> {
  /** The callback's argument: a lease, or a signal that aborts when the lock is lost. */
  readonly given: Given;
  /** Makes the callback return `result`, and settles with the library's call, after the release. */
  end(result: Result): Promise<Result>;
}

/**
 * Adapts `using` to an acquire call, for libraries that renew and report losses only in `using`. Resolves when the
 * callback starts, and rejects if the lock is not acquired.
 */
export function holdRoutine<Given = AbortSignal, Result = void>(
  run: (routine: (given: Given) => Promise<Result>) => Promise<Result>,
): Promise<HeldRoutine<Given, Result>> {
  return new Promise((resolve, reject) => {
    const call = run(
      (given) =>
        new Promise((endRoutine) => {
          const end = (result: Result): Promise<Result> => {
            endRoutine(result);
            return call;
          };
          resolve({ given, end });
        }),
    );
    call.catch(reject);
  });
}
