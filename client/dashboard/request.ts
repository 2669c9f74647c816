// Reads the values of a request of the page. Others can send anything.
import type { ObjectKey } from '../../api/object.ts';
import { InvalidRequest } from './http.ts';
import { NAME_PATTERN } from '../../api/names.ts';

const NAME = new RegExp(NAME_PATTERN);
const MAX_VALUE = 1024;

/** @throws InvalidRequest */
export function readValue(query: URLSearchParams, field: string, form = /^\P{Cc}*$/u): string {
  const value = query.get(field) ?? '';
  if (value.length > MAX_VALUE || !form.test(value))
    throw new InvalidRequest(`the value of ${field} is not valid`);
  return value;
}

/** @throws InvalidRequest */
export function readPlace(query: URLSearchParams): { namespace: string; name: string } {
  return { namespace: readValue(query, 'namespace', NAME), name: readValue(query, 'name', NAME) };
}

/** @throws InvalidRequest */
export function readObjectKey(query: URLSearchParams): ObjectKey {
  const [group = '', kind = '', namespace = '', name = ''] = readValue(
    query,
    'object',
    /^[\w.-]*\|\w+\|[\w-]*\|\w[\w.:-]*$/,
  ).split('|');
  return { group, kind, namespace, name };
}
