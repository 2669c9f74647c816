import { expect, test } from 'vitest';
import type { InventoryEntry } from '../../../api/inventory.ts';
import { keyString } from '../../../api/object.ts';
import { migratedEntries } from '../../../engine/migrate/migrate.ts';
import { EMPTY_CLUSTER_SNAPSHOT } from '../../../engine/prune/snapshot.ts';
import { decidePrune } from '../../../engine/prune/verdict.ts';

const at = new Date(0).toISOString();
const NAMESPACE: InventoryEntry = {
  ...{ group: '', version: 'v1', kind: 'Namespace', namespace: '', name: 'alerts', uid: '1' },
  ...{ wave: 0, stage: 'Namespaces', renderRef: 'sha256:1' },
  leaving: { at, graceFrom: at, wait: { for: 'Grace', why: 'it has data' } },
};

test.each([
  [8, 'wait'],
  [9, 'go'],
])(
  'A Namespace that has waited as data in format %i, and no longer counts as data, gets %s',
  (format, expected) => {
    const verdicts = decidePrune(migratedEntries([NAMESPACE], [{ format }]), {
      ...EMPTY_CLUSTER_SNAPSHOT,
      release: { metadata: { name: 'app' }, spec: { syncPolicy: { prune: { orphaned: true } } } },
      ...{ manifests: [], relatives: [], asked: new Set([keyString(NAMESPACE)]), limitMs: 0, now: 1000 },
    });
    expect(verdicts.get(keyString(NAMESPACE))?.is).toBe(expected);
  },
);
