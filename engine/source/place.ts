import type { Source } from '../../api/release.ts';

/** Whether a source is the same from each namespace. */
export function hasAddress(source: Source): boolean {
  return Object.values(source).some((spec) => typeof spec === 'object' && 'url' in spec);
}

/** Whether the revisions of a source are given to it outside of the cluster, as commits and tags are. */
export function hasOwnRevisions(source: Source): boolean {
  return hasAddress(source) || source.flux !== undefined;
}

/** The version of a chart, as opposed to a range. */
export const EXACT_VERSION = /^v?\d+\.\d+\.\d+(?:[-+][\w.+-]+)?$/;
