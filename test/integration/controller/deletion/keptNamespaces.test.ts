// Which Namespaces a Release never deletes: docs/reference/deletion.md, "Prune and deletion".
import { expect, test } from 'vitest';
import { API_VERSION } from '../../../../api/group.ts';
import { createNamespace } from '../../../controlplane/fixture.ts';
import { configMapYaml, createRelease, waitForReady } from '../../../support/releases.ts';
import { documents, NAME, useReleases } from '../fixture.ts';
import { namespaceYaml } from '../objects.ts';

const releases = useReleases();

const phaseOf = async (name: string): Promise<unknown> =>
  ((await releases.findAt(`/api/v1/namespaces/${name}`))?.['status'] as { phase?: string } | undefined)
    ?.phase;

test('A deleted Release keeps its own Namespace, even if it refers to it through a Cluster', async () => {
  const { api } = releases.cluster;
  const namespace = await createNamespace(api);
  const at = { namespace, name: NAME };
  await api.must('POST', `/apis/${API_VERSION}/namespaces/${namespace}/clusters`, {
    apiVersion: API_VERSION,
    kind: 'Cluster',
    metadata: { name: 'local' },
    spec: {},
  });
  const inline = documents(namespaceYaml(namespace), configMapYaml('web'));
  await createRelease(api, { ...at, spec: { source: { inline }, clusterRef: { name: 'local' } } });
  await waitForReady(api, at, 'Applied');
  await releases.cluster.kubectl('delete', 'release', NAME, '-n', namespace);
  expect(await phaseOf(namespace)).toBe('Active');
  expect(await releases.findAt(`/api/v1/namespaces/${namespace}/configmaps/web`)).toBeUndefined();
});

test('A deleted Release keeps a Namespace that existed before, with the objects of others, also the second time', async () => {
  const { api } = releases.cluster;
  const shared = await createNamespace(api);
  await api.must('POST', `/api/v1/namespaces/${shared}/configmaps`, { metadata: { name: 'theirs' } });
  const inline = documents(namespaceYaml(shared), configMapYaml(`web, namespace: ${shared}`));
  for (const round of ['first', 'second']) {
    await releases.create({ source: { inline } });
    await releases.ready('Applied');
    await releases.deleteAndWait();
    expect(await phaseOf(shared), round).toBe('Active');
    expect(await releases.findAt(`/api/v1/namespaces/${shared}/configmaps/web`)).toBeUndefined();
  }
  expect(await releases.findAt(`/api/v1/namespaces/${shared}/configmaps/theirs`)).toBeDefined();
  await releases.event('Warning', 'LeftBehind', 'it existed before this Release applied it');
});

test('A deleted Release deletes a Namespace that it created', async () => {
  const own = `${releases.namespace}-own`;
  await releases.create({ source: { inline: documents(namespaceYaml(own), configMapYaml('web')) } });
  await releases.ready('Applied');
  await releases.deleteAndWait();
  expect(await phaseOf(own)).toBeUndefined();
});

test.each(['default', 'kube-public', 'kube-system'])(
  'A Release whose source contains the Namespace %s can be deleted',
  async (name) => {
    await releases.create({ source: { inline: documents(namespaceYaml(name), configMapYaml('web')) } });
    await releases.ready('Applied');
    await releases.delete();
    await releases.untilGone('releases.core.convoy.kumodo.io', NAME);
    expect(await phaseOf(name)).toBe('Active');
  },
);
