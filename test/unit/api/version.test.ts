import { expect, test } from 'vitest';
import type { Release } from '../../../api/release.ts';
import { isInFlight, phaseOf } from '../../../api/version.ts';

const [v1, v2, v3] = ['v1', 'v2', 'v3'].map((renderRef) => ({ renderRef }));
const rollout = (state: string) => ({ rollout: { ...v2, state } });

const PENDING = {
  lastAttempted: v2,
  lastSuccessful: v1,
  lastHealthy: v1,
  history: [v1],
  attempt: { ...v2, kind: 'Sync' },
};
const APPLYING = { ...PENDING, attempt: { ...v2, kind: 'Sync', waves: [] } };
const VERIFYING = {
  ...PENDING,
  attempt: undefined,
  lastSuccessful: v2,
  history: [{ ...v2, unproven: true }, v1],
};
const PASSED = { ...VERIFYING, lastHealthy: v2, history: [v2, v1] };
const ROLLING_BACK = { ...VERIFYING, ...rollout('Progressing'), attempt: { ...v1, kind: 'Rollback' } };
const ROLLED_BACK = { ...VERIFYING, ...rollout('RolledBack'), lastSuccessful: v1 };

test.each([
  ['has only had its dry run', 'Pending', false, PENDING],
  ['has sent its first wave', 'Applying', true, APPLYING],
  ['is applied, and not healthy yet', 'Verifying', true, VERIFYING],
  [
    'is only the fallback because nothing waits for health',
    'Verifying',
    true,
    { ...VERIFYING, lastHealthy: v2 },
  ],
  ['has passed before its deadline', 'Baking', true, { ...PASSED, probation: v2 }],
  ['has passed', 'Succeeded', false, PASSED],
  ['has passed, and has a failed wave later', 'Succeeded', false, { ...PASSED, ...rollout('Failed') }],
  ['has failed at a gate', 'Failed', true, { ...APPLYING, ...rollout('Failed') }],
  ['has missed its deadline', 'Failed', true, { ...VERIFYING, ...rollout('Failed') }],
  ['waits for a rollback hook', 'RollingBack', true, ROLLING_BACK],
  ['was rolled back', 'RolledBack', false, ROLLED_BACK],
  ['was followed by another', 'Superseded', false, { ...PASSED, lastAttempted: v3, lastSuccessful: v3 }],
  [
    'is stranded between two waves',
    'Applying',
    true,
    { ...PENDING, lastAttempted: v3, stranded: { ...v2, state: 'Progressing', attempt: APPLYING.attempt } },
  ],
])('A version that %s is %s', (_, phase, inFlight, status) => {
  const found = phaseOf({ spec: {}, status } as Release, 'v2');
  expect([found, isInFlight(found)]).toEqual([phase, inFlight]);
});
