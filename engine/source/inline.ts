import { digestOf } from '../../api/digest.ts';
import type { Fetched } from './fetched.ts';

/** Returns the inline manifests of a Release as a source. */
export function fetchInline(text: string): Fetched {
  return { revision: digestOf(text), files: [{ path: 'inline.yaml', content: text }], archives: [] };
}
