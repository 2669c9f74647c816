import { expect, test, vi } from 'vitest';
import { FINALIZER } from '../../../api/annotations.ts';
import type { Release } from '../../../api/release.ts';
import { Inventory } from '../../../apply/stored/inventory.ts';
import { restoreInventory } from '../../../controller/deletion/lostInventory.ts';
import type { Services } from '../../../controller/run/services.ts';
import type { InventoryStore } from '../../../controller/store/inventory.ts';

const metadata = { name: 'app', namespace: 'apps', uid: '1', finalizers: [FINALIZER] };
const release = { metadata, spec: {}, status: { lastSuccessful: { renderRef: 'sha256:a' } } } as Release;

test.each([
  ['still waits', { metadata }, 1],
  ['is gone', undefined, 0],
  ['was made again', { metadata: { ...metadata, uid: '2' } }, 0],
  ['has lost its finalizer', { metadata: { ...metadata, finalizers: ['example.com/other'] } }, 0],
])(
  'A deletion without an inventory reads the last render only while it has not ended: the Release %s',
  async (_, live, loads) => {
    const load = vi.fn<() => Promise<never>>().mockRejectedValue(new Error('the render is read'));
    const services = { home: { client: { get: () => Promise.resolve(live) } }, renders: { load } };
    const records = {
      store: { isIncomplete: true } as unknown as InventoryStore,
      inventory: new Inventory(),
    };
    const [{ status }] = await Promise.allSettled([
      restoreInventory(services as unknown as Services, release, records),
    ]);
    expect([load.mock.calls.length, status]).toEqual([loads, loads === 0 ? 'fulfilled' : 'rejected']);
  },
);
