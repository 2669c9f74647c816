// A bad version is on the cluster, and what follows it cannot be applied. The objects on the cluster are the truth.
import { expect, test } from 'vitest';
import { timestamp } from '../../../../engine/status/conditions.ts';
import { LONG_ONLY, someOf } from '../../../support/size.ts';
import { configMapIn, deploymentIn, type Fate, sourceOf } from '../../../support/wavedObjects.ts';
import { condition, documents, resultOfSync, rolloutIs, useReleases } from '../fixture.ts';
import { hookYaml, untilJobExists } from '../hookObjects.ts';

const releases = useReleases();

const web = (version: number, fate: Fate = {}) =>
  deploymentIn({ wave: 0 }, 'web', { delay: `${version}ms`, ...fate });
const ADDED = configMapIn({ wave: 0 }, 'added');
const GATED = configMapIn({ wave: 1, strategy: 'waitForHealthy' }, 'gated');
const FIX = { source: { inline: sourceOf(web(3)) } };

async function running() {
  const live = await releases.find('deployments/web', '/apis/apps/v1');
  return Number(/test-delay":"(\d)ms/.exec(JSON.stringify(live?.['spec']))?.[1]);
}

const BAD = {
  'is not ready': async () => {
    await releases.inline(sourceOf(web(2, { fail: 'unready' }), ADDED));
    await releases.until(({ status }) => status?.history?.length === 2);
  },
  'waits at a gate': async () => {
    await releases.inline(sourceOf(web(2, { fail: 'unready' }), ADDED, GATED));
    await releases.ready('WaitingForWaveHealth');
  },
  'crashes later': async () => {
    await releases.inline(sourceOf(web(2, { fail: 'crash-later' }), ADDED));
    await expect
      .poll(async () => JSON.stringify(await releases.find('pods')))
      .toMatch(/"restartCount":[2-9]/);
  },
};

const OBSTACLES = {
  RenderFailed: { source: { inline: 'kind: [' } },
  SourceFailed: { source: { inline: null, configMap: { name: 'missing' } } },
  DryRunFailed: { source: { inline: sourceOf({ ...web(3), typo: true }) } },
  HookFailed: {
    source: { inline: documents(sourceOf(web(3)), hookYaml('migrate', 'preSync', { fail: 'exit' })) },
  },
  WaitingForSync: { ...FIX, syncPolicy: { mode: 'Manual' } },
  WaitingForDependency: { ...FIX, syncPolicy: { dependsOn: [{ name: 'missing' }] } },
};
type Blocker = keyof typeof OBSTACLES;

async function install(policy: object) {
  await releases.create({
    source: { inline: sourceOf(web(1)) },
    healthAssessment: { deadline: '10m' },
    failurePolicy: { rollback: 'OnReleaseFailure', ...policy },
    syncPolicy: { prune: { orphaned: true } },
  });
  await releases.until(rolloutIs('Succeeded'));
}

async function strand(bad: keyof typeof BAD, blocker: Blocker, policy: object = {}) {
  await install(policy);
  await BAD[bad]();
  await releases.patch({ spec: OBSTACLES[blocker] });
  return await releases.ready(blocker);
}

const deadline = (time: string) => releases.patch({ spec: { healthAssessment: { deadline: time } } });
const rolledBack = () =>
  releases.until(
    (release) =>
      release.status?.stranded?.state === 'RolledBack' && condition(release, 'Healthy')?.status === 'True',
  );

const CASES = (Object.keys(BAD) as (keyof typeof BAD)[]).flatMap((bad) =>
  (Object.keys(OBSTACLES) as Blocker[]).map((blocker) => [bad, blocker] as const),
);

test.each(someOf(CASES, { short: 2, long: CASES.length }))(
  'A version that %s goes back at its deadline despite %s, and a fix follows',
  async (bad, blocker) => {
    const before = await strand(bad, blocker);
    expect(await running()).toBe(2);

    await deadline('1ms');
    await releases.ready(blocker);
    expect(await running()).toBe(1);

    const back = await rolledBack();
    const good = back.status?.history?.at(-1)?.renderRef;
    expect(back.status).toMatchObject({
      lastHealthy: { renderRef: good },
      lastSuccessful: { renderRef: good },
      unfinished: [{ outcome: 'RolledBack', next: { renderRef: good } }],
    });
    expect(back.status?.hooks).toEqual(before.status?.hooks);
    expect(condition(back, 'Ready')).toMatchObject({ status: 'False', reason: blocker });
    expect(condition(back, 'Ready')?.message).toContain(`rolled back to ${good ?? ''}`);
    await releases.event('Warning', 'RolledBack', 'did not become healthy');
    await expect.poll(() => releases.find('configmaps/added')).toBeUndefined();

    await deadline('10m');
    const source = { ...FIX.source, configMap: null };
    await releases.patch({ spec: { source, syncPolicy: { mode: null, dependsOn: null } } });
    expect((await releases.ready('Applied')).status?.stranded).toBeUndefined();
    expect(await running()).toBe(3);
  },
);

test('With stranded: Keep it fails and stays, until that setting is removed', async () => {
  await strand('is not ready', 'DryRunFailed', { stranded: 'Keep' });
  await deadline('1ms');
  const stuck = await releases.ready('DryRunFailed');
  expect(await running()).toBe(2);
  expect(condition(stuck, 'Ready')?.message).toContain('spec.failurePolicy.stranded is Keep');
  await releases.event('Warning', 'RolloutFailed', 'stranded is Keep');

  await releases.patch({ spec: { failurePolicy: { stranded: null } } });

  await rolledBack();
  expect(await running()).toBe(1);
});

test.each(['RenderFailed', 'DryRunFailed'] as const)(
  'One that becomes healthy in time stays despite %s',
  LONG_ONLY,
  async (blocker) => {
    const { status: { lastSuccessful } = {} } = await strand('is not ready', blocker);
    const pods = `/api/v1/namespaces/${releases.namespace}/pods`;
    const { metadata } = await releases.cluster.api.waitFor(pods, (pod) =>
      JSON.stringify(pod.metadata).includes('"unready"'),
    );
    const annotations = { 'convoy.kumodo.io/test-fail': null };
    await releases.cluster.api.must('PATCH', `${pods}/${metadata.name}`, { metadata: { annotations } });
    await releases.until(({ status }) => status?.lastHealthy?.renderRef === lastSuccessful?.renderRef);

    await deadline('1ms');

    await releases.until(
      ({ status }) => status?.stranded?.state === 'Succeeded' && status.probation === undefined,
    );
    expect(await running()).toBe(2);
  },
);

test(
  'The deadline outlasts further broken versions and a restart, and needs no event',
  LONG_ONLY,
  async () => {
    const { status } = await strand('waits at a gate', 'RenderFailed');
    for (const blocker of ['DryRunFailed', 'RenderFailed'] as const) {
      await releases.patch({ spec: OBSTACLES[blocker] });
      await releases.ready(blocker);
    }
    await releases.restartController();
    const startedAt = status?.rollout?.startedAt ?? '';
    await deadline(`${Date.now() - Date.parse(startedAt) + 3000}ms`);

    expect((await rolledBack()).status?.stranded?.startedAt).toBe(startedAt);
    expect(await running()).toBe(1);
  },
);

test('A source that returns with the failed version does not apply it again', LONG_ONLY, async () => {
  await strand('is not ready', 'RenderFailed');
  await deadline('1ms');
  await rolledBack();
  await deadline('10m');

  await releases.inline(sourceOf(web(2, { fail: 'unready' }), ADDED));

  expect((await releases.ready('RolledBack')).status?.stranded).toBeUndefined();
  expect(await running()).toBe(1);
});

test(
  'The rollback says nothing about the generation that gave no render, nor about a later request',
  LONG_ONLY,
  async () => {
    await strand('is not ready', 'RenderFailed');
    const { metadata } = await deadline('1ms');
    await rolledBack();

    const asked = await releases.requestSyncAndWait('later');

    expect(resultOfSync(asked, 'later')).toMatch(/^RenderFailed/);
    const passed = asked.status?.conditions?.filter(({ status }) => status === 'True');
    expect(passed?.map(({ observedGeneration }) => observedGeneration)).not.toContain(metadata.generation);
  },
);

test(
  'The rollback leaves an adopted object while the next version waits for a dependency',
  LONG_ONLY,
  async () => {
    await releases.createConfigMap('added', {});
    const made = (await releases.find('configmaps/added'))?.metadata;
    await expect.poll(() => timestamp(new Date())).not.toBe(made?.['creationTimestamp']);
    await strand('is not ready', 'WaitingForDependency');

    await deadline('1ms');

    await releases.until(({ status }) => status?.inventory?.entries === 1);
    expect((await releases.find('configmaps/added'))?.metadata.uid).toBe(made?.uid);
  },
);

test.each(['RenderFailed', 'DryRunFailed'] as const)(
  'With %s, a healthy version goes back if its test fails',
  LONG_ONLY,
  async (blocker) => {
    await install({});
    await releases.inline(documents(sourceOf(web(2)), hookYaml('check', 'postSync', { delay: '1h' })));
    await untilJobExists(releases, 'check');
    await releases.patch({ spec: OBSTACLES[blocker] });
    await releases.ready(blocker);
    await deadline('1ms');
    await releases.ready(blocker);
    expect(await running()).toBe(2);

    await releases.cluster.kubectl('delete', 'jobs', '--all', '-n', releases.namespace);

    expect((await rolledBack()).status?.stranded?.message).toContain('a postSync hook failed');
    expect(await running()).toBe(1);
  },
);
