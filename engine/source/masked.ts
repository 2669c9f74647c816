// Work that reads secret values is repeated with other text in their place. The second run shows where they are used, and gives an error
// that quotes none of them.

/** A value of the same length and with the same lines. */
export function masked(value: string): string {
  return value.replaceAll(/[^\n]/g, (letter) => (letter === 'x' ? 'y' : 'x'));
}

/** @param secret the names of those to mask */
export function maskedVariables(
  variables: ReadonlyMap<string, string>,
  secret: ReadonlySet<string>,
): Map<string, string> {
  return new Map(Array.from(variables, ([name, value]) => [name, secret.has(name) ? masked(value) : value]));
}

export interface Discretion {
  /** Whether this error of the first run may quote a secret value. */
  mayQuote: (error: Error) => boolean;
  /** The error to show in its place. @param second undefined if the masked run has succeeded */
  instead: (second: Error | undefined, first: Error) => Error;
}

/**
 * Runs work that reads secret values. Programs and parsers quote what they reject, so after such an error the work runs again with masked
 * values, and `instead` chooses the error. The result of a masked run is never returned.
 * @param work may be synchronous or not
 */
export function discreetly<Result>(
  work: (isMasked: boolean) => Result,
  { mayQuote, instead }: Discretion,
): Result {
  const runMasked = (first: Error): Result => {
    if (!mayQuote(first)) throw first;
    const fail = (second?: Error): never => {
      throw instead(second, first);
    };
    return settle(
      () => work(true),
      () => fail(),
      fail,
    );
  };
  return settle(
    () => work(false),
    (result) => result,
    runMasked,
  );
}

/** Like `then` of a promise, but synchronous if the work is. */
function settle<Result>(
  work: () => Result,
  onResult: (result: Result) => Result,
  onError: (error: Error) => Result,
): Result {
  let result: Result;
  try {
    result = work();
  } catch (error) {
    return onError(error as Error);
  }
  return result instanceof Promise ? (result.then(onResult, onError) as Result) : onResult(result);
}
