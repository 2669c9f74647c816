import type { Release } from '../../api/release.ts';
import { policyOf } from '../objects/policy.ts';

// What the plugin and the dashboard say will happen after a user's request.

const ON_REQUEST = 'In manual mode, Convoy applies its source only when you request a sync.';

export function afterResume({ spec, status }: Release): string {
  if (spec.pin !== undefined) return 'Convoy applies the pinned version.';
  if (status?.rollout?.state === 'RolledBack')
    return 'It stays rolled back. Its source is applied only if it has changed.';
  return policyOf({ spec }).isManual ? ON_REQUEST : 'Convoy applies its current source, and corrects drift.';
}

export function afterUnpin({ spec }: Release): string {
  if (spec.suspend === true) return 'Nothing is applied until it is resumed.';
  return policyOf({ spec }).isManual ? ON_REQUEST : 'Convoy applies its current source as a new version.';
}

export function afterSync({ spec, status }: Release): string {
  if (spec.pin !== undefined) return 'Convoy applies the pinned version now, not the source.';
  return status?.rollout?.state === 'RolledBack'
    ? 'Convoy reads the source, and applies it only if it has changed.'
    : 'Convoy reads the source and applies it now.';
}
