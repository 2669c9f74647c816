import { describe, expect, test } from 'vitest';
import { createNamespace, useCluster } from '../controlplane/fixture.ts';
import { useController } from '../support/useController.ts';
import { allObjects } from '../support/liveObjects.ts';
import { createArchive, NEEDS_DATA, manifestsFolder } from '../support/manifests.ts';
import { sized } from '../support/size.ts';
import { createRelease, releasesPath, waitForReady } from '../support/releases.ts';

const SETS = [
  { name: 'kube-prometheus', path: './manifests', home: 'monitoring' },
  { name: 'ingress-nginx', path: '.', home: 'ingress-nginx' },
] as const;
type Set = (typeof SETS)[number];
const INSTALLED = sized<readonly Set[]>({ short: [], long: SETS });
const BEING_INSTALLED = sized<readonly Set[]>({ short: SETS.slice(1), long: SETS });

describe('The Release of', NEEDS_DATA, () => {
  const cluster = useCluster();
  useController(cluster);

  async function applied(set: Set): Promise<{ namespace: string; before: ReadonlySet<string> }> {
    const { api } = cluster;
    const namespace = await createNamespace(api, 'removal');
    await createArchive(api, { namespace, name: 'source', folder: manifestsFolder(set.name) });
    const before = new Set((await allObjects(api)).keys());
    await createRelease(api, {
      ...{ namespace, name: set.name },
      spec: {
        source: { configMap: { name: 'source' } },
        content: { path: set.path },
        syncPolicy: { prune: { orphaned: true } },
      },
    });
    return { namespace, before };
  }

  async function expectRemoved(name: string, namespace: string, before: ReadonlySet<string>): Promise<void> {
    const { api } = cluster;
    await api.must('DELETE', `${releasesPath(namespace)}/${name}`);
    await api.waitForGone(releasesPath(namespace), name);
    const after = [...(await allObjects(api)).keys()];
    expect(after.filter((key) => !before.has(key))).toEqual([]);
  }

  test.each(INSTALLED)(
    '$name leaves nothing behind when it is deleted after it was installed',
    async (set) => {
      const { namespace, before } = await applied(set);
      await waitForReady(cluster.api, { namespace, name: set.name }, 'Applied');
      await expectRemoved(set.name, namespace, before);
    },
  );

  test.each(BEING_INSTALLED)(
    '$name leaves nothing behind when it is deleted while it is being installed',
    async (set) => {
      const { namespace, before } = await applied(set);
      // ServiceAccounts are applied in the middle of a wave. `default` exists in each namespace.
      await cluster.api.waitFor(
        `/api/v1/namespaces/${set.home}/serviceaccounts`,
        ({ metadata }) => metadata.name !== 'default',
      );
      await expectRemoved(set.name, namespace, before);
    },
  );
});
