import { expect, test } from 'vitest';
import { ADOPTION_POLICY, type AdoptionPolicy } from '../../../../api/annotations.ts';
import { adoptionConflict } from '../../../../engine/plan/existence.ts';

const OTHER = { name: 'b', namespace: 'apps' };

test.each<
  [AdoptionPolicy, { isOurs: boolean; owner?: typeof OTHER; liveSaysAlways?: boolean }, RegExp | undefined]
>([
  ['IfUnowned', { isOurs: false }, undefined],
  ['IfUnowned', { isOurs: false, owner: OTHER }, /^belongs to the Release b in apps/],
  ['IfUnowned', { isOurs: true, owner: OTHER }, /^belongs to the Release b in apps/],
  ['Always', { isOurs: false, owner: OTHER }, undefined],
  ['Always', { isOurs: true, owner: OTHER }, undefined],
  ['Always', { isOurs: true, owner: OTHER, liveSaysAlways: true }, /^belongs to/],
  ['Never', { isOurs: false }, /^already exists/],
  ['Never', { isOurs: true }, undefined],
])(
  'The policy %s is applied correctly to an existing object with %j',
  (adoptionPolicy, { isOurs, owner, liveSaysAlways = false }, blocker) => {
    const annotations = liveSaysAlways ? { [ADOPTION_POLICY]: 'Always' } : {};
    const live = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a', annotations } };
    const found = adoptionConflict({ adoptionPolicy, live, isOurs, owner });
    if (blocker === undefined) expect(found).toBeUndefined();
    else expect(found).toMatch(blocker);
  },
);
