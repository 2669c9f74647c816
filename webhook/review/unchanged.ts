import { isDeepStrictEqual } from 'node:util';
import {
  ALLOWED_DRIFT,
  PREFIX,
  PRUNE_CONFIRMED,
  PRUNE_CONFIRMED_BY,
  SYNC,
  SYNC_REQUESTED_BY,
} from '../../api/annotations.ts';
import type { KubeObject } from '../../api/object.ts';

/** Annotations that do not affect the review. */
const NOT_REVIEWED: ReadonlySet<string> = new Set([
  SYNC,
  SYNC_REQUESTED_BY,
  ALLOWED_DRIFT,
  PRUNE_CONFIRMED,
  PRUNE_CONFIRMED_BY,
]);

/**
 * Whether an update changes nothing that is reviewed. Such updates are allowed, so that objects accepted by
 * an older version can still be labelled, annotated and finalized.
 */
export function isUnchanged(object: KubeObject, previous: KubeObject): boolean {
  return (
    isDeepStrictEqual(object['spec'], previous['spec']) &&
    isDeepStrictEqual(reviewedAnnotations(object), reviewedAnnotations(previous))
  );
}

function reviewedAnnotations({ metadata }: KubeObject): Record<string, string> {
  return Object.fromEntries(
    Object.entries(metadata.annotations ?? {}).filter(
      ([name]) => name.startsWith(PREFIX) && !NOT_REVIEWED.has(name),
    ),
  );
}
