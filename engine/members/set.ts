import { FLEET_ATTEMPT, SYNC } from '../../api/annotations.ts';
import type { Release } from '../../api/release.ts';
import { jsonPatchTo, written } from '../revisions/revision.ts';
import type { MemberAdapter } from './adapter.ts';
import { readRelease, requestFor } from './release.ts';

/** A Release of a ReleaseSet. Its version is a revision of the set, which gives it its whole spec. */
export const SET_MEMBERS: MemberAdapter = {
  read: (object, members, _, version) => ({
    ...readRelease(object as Release, members, version),
    // Its pods know nothing of revisions.
    isAskedForVersion: false,
    unnamedIn: undefined,
  }),
  slotOf: () => undefined,
  patch: (object, _, { version, attempt, generated }) => {
    if (generated === undefined) return { refused: `revision ${version} does not have it` };
    const next = written(object as Release, generated, version);
    const request = attempt && {
      [FLEET_ATTEMPT]: attempt.id,
      [SYNC]: requestFor(object as Release, attempt),
    };
    const annotations = { ...next.metadata.annotations, ...request };
    return { type: 'json', patch: jsonPatchTo({ ...next, metadata: { ...next.metadata, annotations } }) };
  },
};
