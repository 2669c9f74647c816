import type { KubeObject } from '../../api/object.ts';
import { validate } from '../../api/validation/validate.ts';

/** Result of checking an object before it is stored. */
export interface Review {
  /** Errors for which the object is rejected; each names the field, the value and the solution. */
  problems: string[];
  /** Likely mistakes for which the object is not rejected. */
  warnings: string[];
  /** Set if a larger limit for the size could make a difference. */
  isTooLarge?: true;
}

/** Validates an object against the schema of its kind, without the status, which users do not write. */
export async function reviewSchema(object: KubeObject, isOnly = false): Promise<Review> {
  const written = Object.fromEntries(Object.entries(object).filter(([field]) => field !== 'status'));
  const problems = await validate(written, isOnly);
  return {
    problems: problems.map(({ path, message }) => (path === '' ? message : `${path}: ${message}`)),
    warnings: [],
  };
}
