// Who is recorded for a change.
import { PINNED_BY, SUSPENDED_BY } from '../../api/annotations.ts';
import { DASHBOARD_USER, PERSON_FIELD } from '../../api/dashboard.ts';
import { MAX_ACTOR } from '../../api/limits.ts';
import { isMap } from '../../engine/objects/value.ts';
import type { WantedAnnotations } from '../review/jsonPatch.ts';
import type { MutableRequest } from './fleet.ts';

/** The shared dashboard acts as one user, and names the person in an extra field. For any other user, that field means nothing. */
export function actorName({ user, identity }: Pick<MutableRequest, 'user' | 'identity'>): string {
  const [person] =
    user === DASHBOARD_USER && isMap(identity?.extra) ? [identity.extra[PERSON_FIELD]].flat() : [];
  return typeof person === 'string' ? `${person} (dashboard)` : user;
}

/** Records who has pinned or suspended a Release. Users cannot set these annotations, and each ends with its field. */
export function holderAnnotations({ user, holds, oldObject }: MutableRequest): WantedAnnotations {
  const holder = (name: string, change: 'set' | 'kept' | undefined): WantedAnnotations => ({
    [name]: change && (change === 'set' ? user.slice(0, MAX_ACTOR) : oldObject?.metadata.annotations?.[name]),
  });
  return { ...holder(PINNED_BY, holds?.pin), ...holder(SUSPENDED_BY, holds?.suspend) };
}
