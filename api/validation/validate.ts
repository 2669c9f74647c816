import type { Validator } from './ajv.ts';
import { closest } from '../text.ts';
import { API_VERSION, type ConvoyKind, RESOURCES } from '../group.ts';
import { type FieldError, problemOf, readable } from './problem.ts';

export type { FieldError } from './problem.ts';

const compiled = new Map<ConvoyKind, Promise<Validator>>();

/**
 * Validates an object of a Convoy kind against its full schema: types, limits, unknown fields and all rules except
 * transition rules. The schemas and ajv are loaded on the first call, to keep the start of the program fast.
 * @returns all errors, sorted by path; empty if the object is valid
 */
export async function validate(object: unknown): Promise<FieldError[]> {
  const identity = identify(object);
  if ('problem' in identity) return [identity.problem];
  const errorsOf = await validator(identity.kind);
  return readable(errorsOf(object).map(problemOf));
}

function identify(object: unknown): { kind: ConvoyKind } | { problem: FieldError } {
  if (typeof object !== 'object' || object === null || Array.isArray(object)) {
    return { problem: { path: '', message: 'must be an object with apiVersion, kind, metadata and spec' } };
  }
  const { apiVersion, kind } = object as { apiVersion?: unknown; kind?: unknown };
  if (apiVersion !== API_VERSION) {
    return { problem: { path: 'apiVersion', message: `must be ${API_VERSION}` } };
  }
  if (typeof kind === 'string' && Object.hasOwn(RESOURCES, kind)) return { kind: kind as ConvoyKind };
  const kinds = Object.keys(RESOURCES);
  const meant = typeof kind === 'string' ? closest(kind, kinds) : undefined;
  const hint = meant === undefined ? '' : `; did you mean ${meant}?`;
  return { problem: { path: 'kind', message: `must be one of ${kinds.join(', ')}${hint}` } };
}

function validator(kind: ConvoyKind): Promise<Validator> {
  return compiled.getOrInsertComputed(kind, () =>
    import('./ajv.ts').then(({ validatorOf }) => validatorOf(kind)),
  );
}
