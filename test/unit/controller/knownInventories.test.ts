import { expect, test } from 'vitest';
import type { KubeObject } from '../../../api/object.ts';
import { KnownInventories } from '../../../controller/store/inventory.ts';
import type { Reflector } from '../../../kube/watch/reflector.ts';

const OWN = '11111111-1111-1111-1111-111111111111';
const OTHER = '22222222-2222-2222-2222-222222222222';

test.for([
  ['another Release', OTHER, []],
  ['the same Release', OWN, undefined],
] as const)('The cache after a shard of %s was deleted during a write', async ([, deleted, cached]) => {
  const handlers: { onDelete: (shard: object) => void }[] = [];
  const watch = {
    isFollowing: true,
    get: () => undefined,
    addHandler: (handler: (typeof handlers)[number]) => handlers.push(handler),
  };
  const known = new KnownInventories(watch as unknown as Reflector<KubeObject>);
  await known.keep(OWN, () => {
    for (const { onDelete } of handlers) onDelete({ metadata: { name: `${deleted}-0` } });
    return Promise.resolve([]);
  });
  expect(known.of({ namespace: 'apps', uid: OWN })).toEqual(cached);
});
