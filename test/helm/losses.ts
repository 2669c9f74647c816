import { randomUUID } from 'node:crypto';
import { API_VERSION } from '../../api/group.ts';
import type { KubeObject } from '../../api/object.ts';
import type { Releases } from '../integration/controller/fixture.ts';
import { asRestored } from '../support/backup.ts';
import { releasesPath } from '../support/releases.ts';

export type Loss = 'restore without status' | 'restore without inventory' | 'new child of a parent';

/** Replaces the Release `app` by one with another UID and no status. Its objects keep running. */
export async function lose(releases: Releases, loss: Loss): Promise<void> {
  const { cluster, namespace } = releases;
  const release = await releases.get();
  const paths = [
    `/api/v1/namespaces/${namespace}/secrets`,
    `/apis/${API_VERSION}/namespaces/${namespace}/releaseinventories`,
  ];
  const lists = await Promise.all(paths.map((path) => cluster.api.must('GET', path)));
  await orphan(releases, 'app');
  // As from another cluster: a late reconcile of the deleted Release would remove records with its own UID.
  const [{ uid = '' }, elsewhere] = [release.metadata, randomUUID()];
  for (const [index, path] of loss === 'restore without inventory' ? [] : paths.entries())
    for (const record of lists[index]?.['items'] as KubeObject[]) {
      const name = record.metadata.name.replace(uid, elsewhere);
      const restored = asRestored({ ...record, metadata: { ...record.metadata, name } });
      if (name.startsWith(elsewhere)) await cluster.api.must('POST', path, restored);
    }
  if (loss !== 'new child of a parent') {
    await cluster.api.must('POST', releasesPath(namespace), asRestored(release));
    return;
  }
  const { pin: _, ...spec } = release.spec;
  const child = { apiVersion: API_VERSION, kind: 'Release', metadata: { name: 'app' }, spec };
  await releases.create({ source: { inline: JSON.stringify(child) } }, { name: 'parent' });
  await releases.applied('parent');
  await orphan(releases, 'parent');
}

export async function orphan(releases: Releases, name: string): Promise<void> {
  await releases.patch({ spec: { syncPolicy: { deletionPolicy: 'Orphan' } } }, name);
  await releases.deleteAndWait(name);
}
