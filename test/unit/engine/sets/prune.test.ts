import { expect, test } from 'vitest';
import type { Release } from '../../../../api/release.ts';
import type { ReleaseSet } from '../../../../api/set.ts';
import { decidePrune } from '../../../../engine/sets/prune.ts';

test.for([
  ['is ready', 'Applied', true],
  ['is suspended by its paused Cluster', 'Suspended', false],
] as const)('A Release that is no longer generated and %s (%s) is deleted: %s', ([, reason, isDeleted]) => {
  const set = { metadata: { name: 'all' }, spec: { prune: { orphaned: true } } } as ReleaseSet;
  const orphan = {
    metadata: { name: 'old', uid: '1' },
    spec: { clusterRef: { name: 'prod' } },
    status: { conditions: [{ type: 'Ready', reason }] },
  } as Release;
  const { status } = decidePrune(set, { members: [], orphans: [orphan], isSettled: true, now: new Date(0) });
  expect(status.prunes !== undefined).toBe(isDeleted);
});

test.for([
  ['OwnershipConflict', 0, false],
  ['WaitingForWaveHealth', 3, false],
  ['WaitingForSync', 0, true],
  ['WaitingForClusterWave', 0, true],
  ['WaitingForDependency', 0, true],
  ['DryRunFailed', 0, true],
  ['AccessDenied', 0, true],
] as const)(
  'A new Release with %s and %d objects holds deletions back: %s',
  ([reason, entries, isHolding]) => {
    const set = { metadata: { name: 'all' }, spec: { prune: { orphaned: true } } } as ReleaseSet;
    const orphan = { metadata: { name: 'old', uid: '1' }, spec: {} } as Release;
    const status = {
      conditions: [{ type: 'Ready', reason }],
      lastAttempted: { renderRef: 'a' },
      inventory: { entries },
    };
    const members = [{ metadata: { name: 'new', uid: '2' }, spec: {}, status } as Release];
    const { heldBy } = decidePrune(set, { members, orphans: [orphan], isSettled: true, now: new Date(0) });
    expect(heldBy).toEqual(isHolding ? ['new'] : undefined);
  },
);

test.for([
  ['WaitingForClusterWave', undefined],
  ['DependencyFailed', undefined],
  ['WaitingForSync', ['app']],
] as const)(
  'If one new Release needs a deletion, another with %s holds it back: %s',
  ([reason, expected]) => {
    const set = { metadata: { name: 'all' }, spec: { prune: { orphaned: true } } } as ReleaseSet;
    const orphan = { metadata: { name: 'old', uid: '1' }, spec: {} } as Release;
    const members = Object.entries({ db: 'OwnershipConflict', app: reason }).map(
      ([name, why]) =>
        ({
          metadata: { name },
          spec: {},
          status: { conditions: [{ type: 'Ready', reason: why }] },
        }) as Release,
    );
    const { heldBy } = decidePrune(set, { members, orphans: [orphan], isSettled: true, now: new Date(0) });
    expect(heldBy).toEqual(expected);
  },
);
