import type { KubeObject } from '../../api/object.ts';
import { validate } from '../../api/validation/validate.ts';
import { omit } from '../objects/value.ts';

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
export async function reviewSchema(object: KubeObject, check = validate): Promise<Review> {
  const problems = await check(omit(object, 'status'));
  return {
    problems: problems.map(({ path, message }) => (path === '' ? message : `${path}: ${message}`)),
    warnings: [],
  };
}
