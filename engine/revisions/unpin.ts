// What it means to unpin a Release of a set with a Fleet (docs/reference/sets.md, "Revisions"). The set has not written the Release while it
// was pinned, so its spec still names the version that the pin has left. The pin therefore stays until the set writes other content.
//
// Example: v2 does harm, and a user rolls web-prod back to v1. The fix v3 waits for an approval when the user unpins. The webhook keeps the
// pin, and marks it. web-prod takes part in the rollout of v3 again, and the write of v3 removes the pin.
import { PINNED_BY, ROLLBACK_PIN, SET_UNPINNED } from '../../api/annotations.ts';
import type { Pin, Release } from '../../api/release.ts';
import { omit } from '../objects/value.ts';

/** The mark names the pinned version, so that it does not hold for a later pin of another one. */
export function markOf({ renderRef, history }: Pin): string {
  return renderRef ?? String(history);
}

export function awaitsUnpin({ metadata, spec: { pin } }: Release): boolean {
  return pin !== undefined && metadata.annotations?.[SET_UNPINNED] === markOf(pin);
}

export function withoutPin(release: Release): Release {
  const annotations = omit(release.metadata.annotations ?? {}, SET_UNPINNED, ROLLBACK_PIN, PINNED_BY);
  return { ...release, metadata: { ...release.metadata, annotations }, spec: omit(release.spec, 'pin') };
}
