import { expect, test } from 'vitest';
import { SET_DIGEST, SET_LABEL, SET_UNPINNED } from '../../../../api/annotations.ts';
import type { Fleet } from '../../../../api/fleet/fleet.ts';
import type { MutableRequest } from '../../../../webhook/mutate/fleet.ts';
import { unpinning } from '../../../../webhook/mutate/unpin.ts';

const PIN = { renderRef: 'sha256:1', reason: 'INC-1' };
const OF_SET = { spec: { members: { releaseSet: 'shop' } } } as Fleet;

function unpin(annotations: Record<string, string>, fleet: Fleet | undefined) {
  const objectWith = (more: Record<string, string>) => ({
    metadata: { name: 'web', labels: { [SET_LABEL]: 'shop' }, annotations: { [SET_DIGEST]: 'v2', ...more } },
  });
  const request = {
    object: objectWith(annotations),
    oldObject: objectWith({}),
    removedPin: PIN,
    namespace: 'apps',
  };
  return unpinning(request as unknown as MutableRequest, { owningFleetOf: () => fleet });
}

test.each([
  ['for the first time', {}],
  ['a second time', { [SET_UNPINNED]: PIN.renderRef }],
])('A pin that is removed %s stays in a set with a Fleet', (_, annotations) => {
  expect(unpin(annotations, OF_SET)).toMatchObject({
    patch: [{ op: 'add', path: '/spec/pin', value: PIN }],
    annotations: { [SET_UNPINNED]: PIN.renderRef },
    warnings: [expect.stringContaining('release unpin web -n apps --force')],
  });
});

test.each([
  ['with --force', { [SET_UNPINNED]: 'now' }, OF_SET],
  ['with other content', { [SET_DIGEST]: 'v3' }, OF_SET],
  ['in a set without a Fleet', {}, undefined],
])('A pin goes %s', (_, annotations, fleet) => {
  expect(unpin(annotations, fleet)).toStrictEqual({
    patch: [],
    warnings: [],
    annotations: { [SET_UNPINNED]: undefined },
  });
});
