import { expect, test } from 'vitest';
import type { Leaving } from '../../../../api/inventory.ts';
import { keyString } from '../../../../api/object.ts';
import { type GuardedPod, EMPTY_CLUSTER_SNAPSHOT } from '../../../../engine/prune/snapshot.ts';
import { decidePrune } from '../../../../engine/prune/verdict.ts';

const at = new Date(0).toISOString();
const DATABASE = { group: 'postgresql.cnpg.io', kind: 'Cluster', namespace: 'apps', name: 'db', uid: 'db' };
const POLICY = {
  group: 'networking.k8s.io',
  kind: 'NetworkPolicy',
  namespace: 'apps',
  name: 'db',
  uid: 'policy',
};

const OF_DATABASE = { uids: ['pod', 'db'], isOfRelease: true, hasOtherPolicy: false };
const OF_OTHERS = { uids: ['pod', 'web'], isOfRelease: true, hasOtherPolicy: false };

interface Case {
  pods: GuardedPod[] | 'Unseen';
  wait?: Leaving['wait'];
  grace?: string;
  isDeleted?: boolean;
}

function verdictOnPolicy({ pods, wait, grace, isDeleted = false }: Case) {
  const entries = [
    { ...DATABASE, leaving: { at } },
    { ...POLICY, leaving: { at, ...(wait && { wait }) } },
  ];
  const verdict = decidePrune(entries, {
    ...EMPTY_CLUSTER_SNAPSHOT,
    release: {
      metadata: { name: 'app', ...(isDeleted && { deletionTimestamp: at }) },
      spec: { syncPolicy: { prune: { orphaned: true, ...(grace && { grace }) } } },
    },
    data: new Map([[keyString(DATABASE), 'Resource']]),
    guarded: new Map([[keyString(POLICY), pods]]),
    ...{ manifests: [], relatives: [], asked: new Set(entries.map(keyString)), limitMs: 1000, now: 0 },
  }).get(keyString(POLICY));
  return verdict?.is === 'wait' ? verdict.wait.for : verdict?.is;
}

test.each<[string, string, Case]>([
  ['is the last one of a database that waits', 'Workload', { pods: [OF_DATABASE] }],
  [
    'selects pods without an owner',
    'Workload',
    { pods: [{ ...OF_DATABASE, uids: ['pod'], isOfRelease: false }] },
  ],
  [
    'has waited, while the only pod restarts',
    'Workload',
    { pods: [], wait: { for: 'Workload', why: '', users: ['db'] } },
  ],
  ['also selects other pods', 'Decision', { pods: [OF_DATABASE, OF_OTHERS] }],
  ['selects pods that may not be listed', 'Decision', { pods: 'Unseen' }],
  ['guards a database that a deletion leaves', 'leave', { pods: [OF_DATABASE], isDeleted: true }],
  ['is not the last one', 'go', { pods: [{ ...OF_DATABASE, hasOtherPolicy: true }] }],
  ['selects only other pods', 'go', { pods: [OF_OTHERS] }],
  ['selects no pod', 'go', { pods: [] }],
  ['guards a database that goes too', 'go', { pods: [OF_DATABASE], grace: '0s' }],
])('A removed NetworkPolicy that %s gets %s', (_, expected, given) => {
  expect(verdictOnPolicy(given)).toBe(expected);
});
