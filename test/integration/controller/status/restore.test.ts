import { randomUUID } from 'node:crypto';
import { expect, test } from 'vitest';
import { SYNC } from '../../../../api/annotations.ts';
import { API_VERSION } from '../../../../api/group.ts';
import type { KubeObject } from '../../../../api/object.ts';
import { configMapYaml } from '../../../support/releases.ts';
import { useReleases } from '../fixture.ts';
import { LONG_ONLY } from '../../../support/size.ts';

const releases = useReleases();
const own = () => `/apis/${API_VERSION}/namespaces/${releases.namespace}`;

/** Deletes the Release, and brings its Secrets and its inventory back with new UIDs and without owners. */
async function restoreRecords(): Promise<void> {
  const { cluster, namespace } = releases;
  const paths = [`/api/v1/namespaces/${namespace}/secrets`, `${own()}/releaseinventories`];
  const saved = await Promise.all(
    paths.map(async (path) => ({ path, list: await cluster.api.must('GET', path) })),
  );
  const { uid = '' } = (await releases.until(() => true)).metadata;
  await releases.deleteAndWait();
  // As from another cluster: a late reconcile of the deleted Release would remove records with its own UID.
  const elsewhere = JSON.parse(JSON.stringify(saved).replaceAll(uid, randomUUID())) as typeof saved;
  for (const { path, list } of elsewhere)
    for (const { metadata, ...rest } of list['items'] as KubeObject[]) {
      const { name, labels, finalizers } = metadata;
      await cluster.api.must('POST', path, { ...rest, metadata: { name, labels, finalizers } });
    }
}

async function restoreRelease(spec: object, annotations = {}): Promise<void> {
  const metadata = { name: 'app', annotations, labels: { 'velero.io/restore-name': 'nightly' } };
  await releases.cluster.api.must('POST', `${own()}/releases`, {
    apiVersion: API_VERSION,
    kind: 'Release',
    metadata,
    spec,
  });
}

test('After a restore with new UIDs, a pinned Release has its render and its inventory', async () => {
  await releases.create({ source: { inline: configMapYaml('old') } });
  const { renderRef = '' } = (await releases.ready('Applied')).status?.lastSuccessful ?? {};
  await restoreRecords();
  const { uid = '' } = (
    await releases.create({ source: { inline: configMapYaml('new') }, pin: { renderRef } })
  ).metadata;
  await releases.ready('Pinned');
  expect((await releases.inventory()).map(({ metadata }) => metadata.name)).toEqual([`${uid}-0`]);
  expect(await releases.listed()).toEqual(['old']);
});

test('A Release whose status is restored by a second request keeps the renders of its history', async () => {
  await releases.create({ source: { inline: configMapYaml('old') } });
  await releases.ready('Applied');
  await releases.inline(configMapYaml('new'));
  const { spec, status } = await releases.ready('Applied');
  await restoreRecords();
  await restoreRelease(spec);
  await releases.controller.logged(`waiting for the restored status of ${releases.namespace}/app`);
  await releases.cluster.api.must('PATCH', `${own()}/releases/app/status`, { status });
  await releases.patch({ spec: { pin: { history: 1 } } });
  await releases.ready('Pinned');
});

test(
  'A manual Release that is restored without its status does not repeat its last sync request',
  LONG_ONLY,
  async () => {
    const syncPolicy = { mode: 'Manual' } as const;
    const annotations = { [SYNC]: JSON.stringify({ id: 'earlier' }) };
    await releases.create({ source: { inline: configMapYaml('old') }, syncPolicy });
    await releases.patch({ metadata: { annotations } });
    await releases.ready('Applied');
    await restoreRecords();
    await restoreRelease({ source: { inline: configMapYaml('new') }, syncPolicy }, annotations);
    const { status } = await releases.ready('WaitingForSync');
    expect(status?.sync?.recent).toMatchObject([
      { id: 'earlier', result: expect.stringMatching(/^Skipped/) as string },
    ]);
  },
);
