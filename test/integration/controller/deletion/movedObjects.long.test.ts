// An object moves to a Release that its former one has to wait for, as when a database gets a Release of its own.
import { expect, test } from 'vitest';
import { ADOPTION_POLICY, RELEASE_LABEL } from '../../../../api/annotations.ts';
import type { ReleaseSpec } from '../../../../api/release.ts';
import { deploymentIn, sourceOf } from '../../../support/wavedObjects.ts';
import { useReleases } from '../fixture.ts';
import { hook } from '../hookObjects.ts';

const releases = useReleases();

const syncPolicy = { prune: { orphaned: true, grace: '0s' } };
const map = (name: string, metadata = {}, by = 'app') => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name, ...metadata },
  data: { by },
});

const WAITS = {
  'a dependency': { source: { inline: sourceOf(map('web')) }, syncPolicy: { dependsOn: [{ name: 'heir' }] } },
  'a cluster wave': { source: { inline: sourceOf(map('web')) }, syncPolicy: { waveStrategy: { wave: 1 } } },
  'an object in exchange': { source: { inline: sourceOf(map('web'), map('other')) } },
};

async function install(...objects: object[]) {
  await releases.create({
    source: { inline: sourceOf(map('web'), ...objects) },
    syncPolicy,
    healthAssessment: {},
  });
  await releases.create({ source: { inline: sourceOf(map('other')) }, syncPolicy }, { name: 'heir' });
  await Promise.all(['app', 'heir'].map((name) => releases.ready('Applied', name)));
}

test.each(
  (Object.keys(WAITS) as (keyof typeof WAITS)[]).flatMap((wait) =>
    (['app', 'heir'] as const).map((first) => [wait, first] as const),
  ),
)('It is handed over although its Release waits for %s, if %s changes first', async (wait, first) => {
  await install(map('db'));
  const { uid } = (await releases.find('configmaps/db'))?.metadata ?? {};
  await releases.suspend('heir');
  const heir = { spec: { source: { inline: sourceOf(map('db', {}, 'heir')) }, suspend: null } };

  for (const name of first === 'app' ? ['app', 'heir'] : ['heir', 'app']) {
    const { metadata } = await releases.patch(name === 'app' ? { spec: WAITS[wait] } : heir, name);
    await releases.until(({ status }) => status?.observedGeneration === metadata.generation, name);
  }

  await Promise.all(['app', 'heir'].map((name) => releases.ready('Applied', name)));
  expect(await releases.find('configmaps/db')).toMatchObject({
    metadata: { uid, labels: { [RELEASE_LABEL]: 'heir' } },
    data: { by: 'heir' },
  });
});

const ENDS = {
  prunes: async () => {
    await releases.patch({
      spec: { source: { inline: sourceOf(map('web')) }, syncPolicy: { dependsOn: null } },
    });
    await releases.ready('Applied');
  },
  'prunes in manual mode': async () => {
    await releases.patch({
      spec: { source: { inline: sourceOf(map('web')) }, syncPolicy: { dependsOn: null, mode: 'Manual' } },
    });
    await releases.ready('WaitingForSync');
    await releases.sync();
  },
  'is deleted': () => releases.deleteAndWait(),
};

test.each(Object.entries(ENDS))(
  'It stays, with its Namespace, if the former Release %s before the new one has applied it',
  async (_, end) => {
    const namespace = `${releases.namespace}-data`;
    const home = { apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace } };
    await install(home, map('db', { namespace }));
    const lifecycleHooks = { preSync: [hook('slow', { delay: '1h' })] };
    await releases.patch(
      { spec: { source: { inline: sourceOf(map('db', { namespace })) }, lifecycleHooks } },
      'heir',
    );
    await releases.patch({
      spec: { ...WAITS['a dependency'], source: { inline: sourceOf(map('web'), home) } },
    });
    await releases.ready('WaitingForHook', 'heir');

    await end();

    expect((await releases.findAt(`/api/v1/namespaces/${namespace}`))?.['status']).toEqual({
      phase: 'Active',
    });
    expect(await releases.findAt(`/api/v1/namespaces/${namespace}/configmaps/db`)).toBeDefined();
  },
);

const claim = (namespace: string) => ({
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  metadata: {
    name: 'db',
    namespace,
    annotations: { 'convoy.kumodo.io/sync-wave': '1', 'convoy.kumodo.io/sync-strategy': 'waitForHealthy' },
  },
  spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
});

const DELAYS = {
  WaitingForHook: { lifecycleHooks: { preSync: [hook('slow', { delay: '1h' })] } },
  WaitingForSync: { syncPolicy: { mode: 'Manual' } },
  WaitingForDependency: { syncPolicy: { dependsOn: [{ name: 'missing' }] } },
  WaitingForWaveHealth: { healthAssessment: {} },
};

test.each(
  Object.entries(DELAYS).flatMap(([reason, delay]) =>
    [true, false].map((orphaned) => ({ reason, delay, orphaned })),
  ),
)(
  'A claim that has left its Release (prune: $orphaned) keeps its Namespace while the new one is $reason',
  async ({ reason, delay, orphaned }) => {
    const namespace = `${releases.namespace}-data`;
    const home = { apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace } };
    const first = deploymentIn({ wave: 0 }, 'first', { fail: 'unready' });
    await releases.create({
      source: { inline: sourceOf(home, claim(namespace)) },
      syncPolicy: { prune: { orphaned } },
    });
    await releases.applied();
    const want = async () => {
      const spec = { source: { inline: sourceOf(first, claim(namespace)) }, ...delay };
      await releases.create(spec as ReleaseSpec, { name: 'heir' });
      await releases.until(({ status }) => status?.observedGeneration === 1, 'heir');
    };
    if (orphaned) await want();
    await releases.inline(sourceOf(home));
    await releases.ready('Applied');
    if (!orphaned) await want();
    await releases.patch({ spec: { historyLimit: 3 } }, 'heir');
    await releases.ready(reason, 'heir');

    await releases.deleteAndWait();

    expect((await releases.findAt(`/api/v1/namespaces/${namespace}`))?.['status']).toEqual({
      phase: 'Active',
    });
  },
);

test('An inventory that is deleted during the wait gets all running objects back', async () => {
  await install(map('db'));
  await releases.deleteAndWait('heir');
  await releases.patch({ spec: WAITS['a dependency'] });
  const { metadata } = await releases.ready('WaitingForDependency');

  await releases.cluster.kubectl(
    'delete',
    'releaseinventory',
    '--wait=false',
    `${metadata.uid ?? ''}-0`,
    '-n',
    releases.namespace,
  );

  await expect.poll(() => releases.listed()).toContain('db');
});

test('A Release that waits does not take back what another one has taken by force', async () => {
  await install(map('db'));
  await releases.patch({
    spec: { ...WAITS['a dependency'], syncPolicy: { dependsOn: [{ name: 'missing' }] } },
  });
  await releases.ready('WaitingForDependency');

  await releases.inline(
    sourceOf(map('db', { annotations: { [ADOPTION_POLICY]: 'Always' } }, 'heir')),
    'heir',
  );
  await releases.ready('Applied', 'heir');

  await releases.until(({ status }) => status?.health?.healthy === 1);
  expect(await releases.dataOf('db')).toEqual({ by: 'heir' });
});
