// Convoy in a few minutes of reading: what it does for a user. It passes with simulated pods and with real ones.
import { describe, expect, test } from 'vitest';
import { API_VERSION } from '../../api/group.ts';
import type { ReleaseSpec } from '../../api/release.ts';
import { Releases } from '../integration/controller/fixture.ts';
import { useConvoy } from '../integration/plugin/plugin.ts';
import { release } from '../integration/webhook/fixture.ts';
import { configMapYaml } from '../support/releases.ts';
import { configMapIn, sourceOf } from '../support/wavedObjects.ts';
import { useTourCluster } from './tourCluster.ts';

const admission = useTourCluster();
const { cluster } = admission;
const releases = new Releases(cluster, () => admission.namespace);
const convoy = (line: string) => useConvoy(cluster)([...line.split(' '), '-n', releases.namespace]);
const create = (kind: string, name: string, spec: object) =>
  admission.apply({ apiVersion: API_VERSION, kind, metadata: { name }, spec });

/** An API, and a ConfigMap that waits until the API is healthy. A held pod does not start before `startPod`. */
function shop(front: string, { isHeld = false } = {}): string {
  const labels = { app: 'api' };
  const pod = {
    containers: [{ name: 'main', image: 'ghcr.io/stefanprodan/podinfo:6.7.1' }],
    ...(isHeld && { schedulingGates: [{ name: 'example.com/tour' }] }),
  };
  const spec = { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: pod } };
  return sourceOf(
    { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'api' }, spec },
    configMapIn({ wave: 1, strategy: 'waitForHealthy' }, front),
  );
}

async function startPod(): Promise<void> {
  const pods = `/api/v1/namespaces/${releases.namespace}/pods`;
  const { metadata } = await cluster.api.waitFor(
    pods,
    (pod) => 'schedulingGates' in (pod['spec'] as object) && !('deletionTimestamp' in pod.metadata),
  );
  await cluster.api.must('PATCH', `${pods}/${metadata.name}`, { spec: { schedulingGates: null } });
}

const CAREFUL: Omit<ReleaseSpec, 'source'> = {
  healthAssessment: { deadline: '1h' },
  failurePolicy: { rollback: 'OnWaveFailure' },
  syncPolicy: { prune: { orphaned: true } },
};

describe('A Release', () => {
  test('applies a wave when the one before is healthy, and waves status shows the wait', async () => {
    await releases.create({ ...CAREFUL, source: { inline: shop('front', { isHeld: true }) } });
    await releases.ready('WaitingForWaveHealth');
    expect(await releases.dataOf('front')).toBeUndefined();
    expect((await convoy('waves status app')).stdout).toContain('waiting for wave 0');

    await startPod();
    await releases.ready('Applied');
    expect(await releases.dataOf('front')).toEqual({ wave: '1' });
  });

  test('takes back a version that is not healthy in time, and tries it again after sync --force', async () => {
    await releases.create({ ...CAREFUL, source: { inline: shop('front-1') } });
    await releases.ready('Applied');
    await releases.inlineWithin('1s', shop('front-2', { isHeld: true }));
    await releases.ready('RolledBack');
    expect((await releases.listed()).toSorted()).toEqual(['api', 'front-1']);

    await releases.patch({ spec: { healthAssessment: { deadline: '1h' } } });
    const [answer] = await Promise.all([convoy('release sync app --force --wait'), startPod()]);
    expect(answer).toMatchObject({ code: 0 });
    expect(await releases.dataOf('front-2')).toEqual({ wave: '1' });
  });

  test('corrects drift, and prunes what has left its source', async () => {
    await releases.create({ ...CAREFUL, source: { inline: configMapYaml('old', { color: 'green' }) } });
    await releases.ready('Applied');
    await releases.patchConfigMap('old', { data: { color: 'red' } });
    await expect.poll(() => releases.dataOf('old')).toEqual({ color: 'green' });

    await releases.inline(configMapYaml('new'));
    await releases.untilGone('configmaps', 'old');
    expect(await releases.dataOf('new')).toBeDefined();
  });
});

describe('The webhooks', () => {
  test('reject a Release that cannot be rendered', async () => {
    const { code, stderr } = await admission.apply(release({ source: { inline: 'kind: [' } }));
    expect([code, stderr]).toEqual([1, expect.stringContaining('denied the request')]);
  });

  test('record who has requested a sync', async () => {
    await releases.create({ source: { inline: configMapYaml('web') } });
    await convoy('release sync app --as alice --as-group system:masters');
    expect((await releases.get()).metadata.annotations).toMatchObject({
      'convoy.kumodo.io/sync-requested-by': 'alice',
    });
  });
});

test('A set makes a Release for each element', async () => {
  const inline = configMapYaml('of-${team}');
  const set = {
    generators: [{ as: 'team', list: [{ name: 'red' }, { name: 'blue' }] }],
    template: {
      metadata: { name: '<< team.name >>' },
      spec: { source: { inline }, content: { variables: { team: '<< team.name >>' } } },
    },
  };
  expect(await create('ReleaseSet', 'teams', set)).toMatchObject({ code: 0 });
  for (const name of ['red', 'blue']) {
    await releases.ready('Applied', name);
    expect(await releases.dataOf(`of-${name}`)).toBeDefined();
  }
});

test('A Fleet updates its canary first, and its customer after an approval', async () => {
  const accounts = ['own', 'customer'];
  const versions = () =>
    Promise.all(accounts.map(async (name) => ((await releases.dataOf(name)) as { at: string }).at));
  for (const name of accounts) {
    const source = { inline: configMapYaml(name, { at: 'v${version}' }) };
    const spec = { source, content: { variables: { version: '1.0.0' } }, healthAssessment: {} };
    await admission.apply(release(spec, { name, labels: { app: 'tour', 'convoy.kumodo.io/account': name } }));
    await releases.ready('Applied', name);
  }
  const fleet = {
    members: { apiVersion: API_VERSION, kind: 'Release', selector: { matchLabels: { app: 'tour' } } },
    ownAccounts: ['own'],
    canary: { soak: '1s' },
    waves: [{ soak: '1s', approval: 'Required' }],
  };
  expect(await create('Fleet', 'shop', { ...fleet, version: '1.1.0' })).toMatchObject({ code: 0 });
  await expect.poll(async () => (await convoy('fleet status shop')).stdout).toContain('fleet approve');
  expect(await versions()).toEqual(['v1.1.0', 'v1.0.0']);

  expect(await convoy('fleet approve shop --reason tour')).toMatchObject({ code: 0 });
  expect(await convoy('fleet gate shop --version 1.1.0')).toMatchObject({ code: 0 });
  expect(await versions()).toEqual(['v1.1.0', 'v1.1.0']);
});
