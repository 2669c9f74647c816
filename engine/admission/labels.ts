import { quote } from '../objects/syntax.ts';
import { isDnsName } from '../../api/names.ts';

const NAME = /^[A-Za-z0-9](?:[-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$/;
const MAX_QUOTED = 80;

/** Describes a valid key of a label or annotation. */
const KEY = 'NAME or PREFIX/NAME: NAME up to 63 letters, digits, -, _ and ., PREFIX a DNS name';
const VALUE =
  'up to 63 letters, digits, -, _ and ., starting and ending with a letter or digit, or an empty string';

/**
 * Checks a key of a label or annotation like the API server (`validation.IsQualifiedName`). @returns the error, if
 * any
 */
export function keyProblem(key: string): string | undefined {
  const parts = key.split('/');
  const name = parts.pop() ?? '';
  const [prefix, ...more] = parts;
  const good = NAME.test(name) && more.length === 0 && (prefix === undefined || isDnsName(prefix));
  return good ? undefined : `${quote(key, MAX_QUOTED)} is not a valid key: write ${KEY}`;
}

/** Checks a label value like the API server (`validation.IsValidLabelValue`). @returns the error, if any */
export function labelValueProblem(value: string): string | undefined {
  return value === '' || NAME.test(value)
    ? undefined
    : `${quote(value, MAX_QUOTED)} is not a valid label value: write ${VALUE}`;
}
