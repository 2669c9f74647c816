import { readFile } from 'node:fs/promises';
import { expect, test } from 'vitest';
import { API_VERSION } from '../../../../api/group.ts';
import { createNamespace } from '../../../controlplane/fixture.ts';
import { configMapYaml } from '../../../support/releases.ts';
import { useReleases } from '../fixture.ts';
import { hook, hookNamed, hookStates, jobs, untilJobExists } from '../hookObjects.ts';

const releases = useReleases(['--allow-loopback-clusters']);

/** Creates a Cluster whose kubeconfig leads to the controller's own cluster. @returns a namespace there */
async function connect(): Promise<string> {
  const { api } = releases.cluster;
  const data = {
    value: Buffer.from(await readFile(releases.cluster.kubeconfigPath, 'utf8')).toString('base64'),
  };
  await api.must('POST', `/api/v1/namespaces/${releases.namespace}/secrets`, {
    metadata: { name: 'prod' },
    data,
  });
  await api.must('POST', `/apis/${API_VERSION}/namespaces/${releases.namespace}/clusters`, {
    apiVersion: API_VERSION,
    kind: 'Cluster',
    metadata: { name: 'prod' },
    spec: { kubeconfig: { secretRef: { name: 'prod' } } },
  });
  return await createNamespace(releases.cluster.api);
}

test('Hooks run on the cluster of their Release, and are deleted there after their TTL or with the Release', async () => {
  const namespace = await connect();
  const path = `/apis/batch/v1/namespaces/${namespace}/jobs`;
  const untilGone = async (job = '') => {
    const wait = ['wait', '--for=delete', '-n', namespace, `job/${job}`];
    await releases.cluster.kubectl(...wait);
  };
  await releases.create({
    source: { inline: configMapYaml('web') },
    clusterRef: { name: 'prod' },
    targetNamespace: namespace,
    lifecycleHooks: { preSync: [hook('migrate', {}, { spec: { ttlSecondsAfterFinished: 0 } })] },
  });
  const done = await releases.ready('Applied');
  expect(hookStates(done)).toEqual(['preSync migrate Succeeded']);
  expect(await jobs(releases)).toEqual([]);
  await untilGone(hookNamed(done, 'migrate').job);

  await releases.patch({
    spec: {
      source: { inline: configMapYaml('web', { key: 'new' }) },
      lifecycleHooks: { preSync: [hook('slow', { delay: '10m' })] },
    },
  });
  const { job = '' } = hookNamed(await untilJobExists(releases, 'slow'), 'slow');
  const found = await releases.cluster.api.must('GET', `${path}/${job}`);
  expect(found).not.toHaveProperty('metadata.ownerReferences');
  await releases.deleteAndWait();
  await untilGone(job);
});
