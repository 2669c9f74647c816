/** Why a set cannot be expanded. The message names the field, and the element if there is one. */
export class ExpansionError extends Error {
  override name = 'ExpansionError';
  /** The commit that a generator has read, if it got that far. */
  commit: string | undefined;
}
