import { expect, test } from 'vitest';
import { FIELD_MANAGER } from '../../../api/group.ts';
import { endSharing } from '../../../apply/send/takeOver.ts';
import { CONFIG_MAPS } from '../../../kube/resource.ts';
import { useCluster, useNamespace } from '../../controlplane/fixture.ts';
import { configMap, useClient } from './clientFixture.ts';

const cluster = useCluster();
const namespace = useNamespace(cluster);
const admin = useClient(cluster);

test('A field that was first set by hand goes with the source, even if somebody wrote right after the apply', async () => {
  const { client } = admin();
  const apply = (data: Record<string, string>) =>
    client.apply(CONFIG_MAPS, configMap(namespace(), 'web', data), {
      fieldManager: FIELD_MANAGER,
      force: true,
    });
  const edit = (fieldManager: string, data: object) =>
    client.patch(
      CONFIG_MAPS,
      { namespace: namespace(), name: 'web' },
      { type: 'merge', patch: { data } },
      { fieldManager },
    );
  await apply({});
  await edit('kubectl-edit', { debug: 'yes' });
  const { object } = await apply({ debug: 'yes' });
  await edit('operator', { other: 'x' });
  await endSharing(client, { resource: CONFIG_MAPS, object }, { signal: new AbortController().signal });
  expect((await apply({})).object['data']).toEqual({ other: 'x' });
});
