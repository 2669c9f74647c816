// What a step of a reconcile says about one field of the status: a new value, KEEP or CLEAR.
//
// Example: the step that checks a restore returns KEEP while hooks are still running, the missing objects once they have ended, and
// CLEAR when nothing is missing any more.

export const KEEP: unique symbol = Symbol('keep');
export const CLEAR: unique symbol = Symbol('clear');

export type Update<T> = T | typeof KEEP | typeof CLEAR;
/** For a step that always decides the field. */
export type OrClear<T> = T | typeof CLEAR;

/** The field after an update. If the reconcile has ended before the step of that field, there is no update, and the field stays. */
export function updated<T>(before: T | undefined, update: Update<T> = KEEP): T | undefined {
  if (update === KEEP) return before;
  return update === CLEAR ? undefined : update;
}

export function orClear<T>(value: T | undefined): OrClear<T> {
  return value ?? CLEAR;
}

/** The value that a step has set; undefined if it has set none. */
export function valueIn<T>(update: Update<T> | undefined): T | undefined {
  return updated<T>(undefined, update);
}
