// What the prune does while pods of two versions exist.
import { expect, test } from 'vitest';
import { configMapIn, deploymentIn, sourceOf } from '../../../support/wavedObjects.ts';
import { useReleases } from '../fixture.ts';

const releases = useReleases();

const pods = (name: string, container: object) => ({
  selector: { matchLabels: { app: name } },
  template: {
    metadata: { labels: { app: name } },
    spec: { containers: [{ name: 'main', image: 'registry.example/main:1', ...container }] },
  },
});
const create = (inline: string) =>
  releases.create({
    source: { inline },
    healthAssessment: {},
    syncPolicy: { prune: { orphaned: true, after: 'Healthy' } },
  });

test('A ConfigMap stays while a pod below the partition names it', async () => {
  const version = (hash: string, partition: number) =>
    sourceOf(configMapIn({ wave: 0 }, `settings-${hash}`), {
      ...{ apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name: 'db' } },
      spec: {
        ...pods('db', { envFrom: [{ configMapRef: { name: `settings-${hash}` } }] }),
        ...{ replicas: 2, updateStrategy: { rollingUpdate: { partition } } },
      },
    });
  await create(version('a', 0));
  await releases.ready('Applied');
  for (const hash of ['b', 'c']) {
    await releases.inline(version(hash, 1));
    await releases.ready('Applied');
  }
  await releases.untilGone('configmaps', 'settings-b');
  expect((await releases.listed()).sort()).toEqual(['db', 'settings-a', 'settings-c']);
  await releases.inline(version('c', 0));
  await releases.untilGone('configmaps', 'settings-a');
});

test('A renamed DaemonSet gets the ports of the old one', async () => {
  const daemon = (name: string) =>
    sourceOf({
      ...{ apiVersion: 'apps/v1', kind: 'DaemonSet', metadata: { name } },
      spec: pods(name, { ports: [{ containerPort: 9100, hostPort: 19_100 }] }),
    });
  await create(daemon('old'));
  await releases.ready('Applied');
  await releases.inline(daemon('new'));
  await releases.ready('Applied');
  expect(await releases.listed()).toEqual(['new']);
  await releases.deleteAndWait('app');
});

test.each(['pin', 'revert'])(
  'The quota of a bad version does not keep a %s from becoming healthy',
  async (way) => {
    const good = sourceOf(deploymentIn({ wave: 0 }, 'web', {}, 2));
    const quota = {
      apiVersion: 'v1',
      kind: 'ResourceQuota',
      metadata: { name: 'few' },
      spec: { hard: { pods: '1' } },
    };
    await create(good);
    await releases.ready('Applied');
    await releases.inline(sourceOf(deploymentIn({ wave: 0 }, 'web'), quota));
    await releases.ready('Applied');
    await expect
      .poll(() => releases.find('resourcequotas/few'))
      .toMatchObject({ status: { used: { pods: '1' } } });
    await (way === 'pin'
      ? releases.patch({ spec: { pin: { history: 1, reason: 'test' } } })
      : releases.inline(good));
    await releases.ready(way === 'pin' ? 'Pinned' : 'Applied');
    expect(await releases.listed()).toEqual(['web']);
  },
);
