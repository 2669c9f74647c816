import { expect, test } from 'vitest';
import { RELEASE_LABEL } from '../../../../api/annotations.ts';
import { API_VERSION } from '../../../../api/group.ts';
import { removeAbandoned } from '../../../../controller/store/abandoned.ts';
import { useCluster, useNamespace } from '../../../controlplane/fixture.ts';
import { useClient } from '../../kube/clientFixture.ts';

const cluster = useCluster();
const client = useClient(cluster);
const namespace = useNamespace(cluster);

test('A late cleanup after a deleted Release leaves the inventory that a backup has restored since', async () => {
  const gone = { namespace: namespace(), name: 'shop', uid: '0c6f3c1e-5d0b-4a55-9d55-6f1f0a3f7b11' };
  const path = `/apis/${API_VERSION}/namespaces/${gone.namespace}/releaseinventories`;
  const metadata = { name: `${gone.uid}-0`, labels: { [RELEASE_LABEL]: gone.name } };
  await cluster.api.must('POST', path, {
    apiVersion: API_VERSION,
    kind: 'ReleaseInventory',
    metadata,
    spec: { entries: [] },
  });
  expect(await removeAbandoned(client().client, gone)).toBe(0);
  expect((await cluster.api.request('GET', `${path}/${metadata.name}`)).status).toBe(200);
});
