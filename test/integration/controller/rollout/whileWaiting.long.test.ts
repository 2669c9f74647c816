// What drawn incidents have found about a Release that applies nothing for now.
import { expect, test } from 'vitest';
import { configMapYaml } from '../../../support/releases.ts';
import { deploymentIn, sourceOf } from '../../../support/wavedObjects.ts';
import { condition, documents, useReleases } from '../fixture.ts';
import { hook, hookYaml } from '../hookObjects.ts';

const releases = useReleases();

const version = (round: string) => ({ source: { inline: configMapYaml('web', { round }) } });
const MISSING = { dependsOn: [{ name: 'missing' }] };

async function install(spec: { source: { inline: string } } = version('one')) {
  await releases.create({ ...spec, healthAssessment: {} });
  await releases.ready('Applied');
}

async function change(spec: object, reason: string) {
  await releases.patch({ spec });
  return await releases.ready(reason);
}

test.each([
  ['WaitingForDependency', { ...version('two'), syncPolicy: MISSING }],
  ['WaitingForClusterWave', { syncPolicy: { waveStrategy: { wave: 1 } } }],
])('With %s, a new controller knows the health', async (reason, spec) => {
  await releases.create({ source: { inline: 'kind: [' } }, { name: 'lower' });
  await releases.ready('RenderFailed', 'lower');
  await install();
  await change(spec, reason);

  await releases.restartController();

  expect(condition(await change({ interval: '1h' }, reason), 'Healthy')?.reason).toBe('AllHealthy');
  if (reason !== 'WaitingForDependency') return;
  await releases.patchConfigMap('web', { data: { round: 'by hand' } });
  await expect.poll(() => releases.dataOf('web')).toEqual({ round: 'one' });
});

test('An edit that waits for a dependency does not open the next cluster wave', async () => {
  await install();
  await change({ ...version('two'), syncPolicy: MISSING }, 'WaitingForDependency');

  const syncPolicy = { waveStrategy: { wave: 1, strategy: 'waitForHealthy' } } as const;
  await releases.create({ source: { inline: configMapYaml('next') }, syncPolicy }, { name: 'next' });

  const next = await releases.until((release) => condition(release, 'Applied') !== undefined, 'next');
  expect(condition(next, 'Applied')?.reason).toBe('WaitingForClusterWave');
});

test('Pods that fail during a preSync hook are reported', async () => {
  await install({ source: { inline: sourceOf(deploymentIn({ wave: 0 }, 'web')) } });
  await change(
    { ...version('two'), lifecycleHooks: { preSync: [hook('slow', { delay: '1h' })] } },
    'WaitingForHook',
  );

  const failure = 'convoy.kumodo.io/test-fail=unready';
  await releases.cluster.kubectl('annotate', 'pods', '-l', 'app=web', failure, '-n', releases.namespace);

  const { status } = await releases.until((release) => condition(release, 'Healthy')?.status === 'False');
  expect(status?.running).toEqual({ renderRef: status?.lastSuccessful?.renderRef });
});

test.each([
  ['Suspended', { suspend: true }],
  ['RenderFailed', { source: { inline: 'kind: [' } }],
  ['WaitingForSync', version('two')],
])('In manual mode, a failed postSync hook is still reported after %s', async (reason, spec) => {
  const lifecycleHooks = { postSync: [hook('check', { fail: 'exit' })] };
  await releases.create({ ...version('one'), lifecycleHooks, syncPolicy: { mode: 'Manual' } });
  await releases.requestSyncAndWait('first');
  await change(spec, reason);

  const { metadata } = await releases.patch({ spec: { ...version('one'), suspend: null } });

  const after = await releases.until(({ status }) => status?.observedGeneration === metadata.generation);
  expect(condition(after, 'Ready')?.reason).toBe('HookFailed');
  await releases.patch({ spec: { lifecycleHooks: null } });
  await releases.sync();
  await releases.ready('Applied');
});

test.each(['Automatic', 'Manual'])(
  'In mode %s, a rejected version does not make the failed hook before it pass',
  async (mode) => {
    const source = {
      inline: documents(configMapYaml('web'), hookYaml('check', 'postSync', { fail: 'exit' })),
    };
    await releases.create({ source });
    await releases.ready('HookFailed');
    await change(
      { source: { inline: '{apiVersion: v1, kind: ConfigMap, metadata: {name: web}, typo: 1}' } },
      'DryRunFailed',
    );

    const after = await change({ source, syncPolicy: { mode } }, 'HookFailed');

    expect(after.status?.history?.[0]?.unproven).toBe(true);
    expect(
      (await change({ ...version('two'), syncPolicy: null }, 'Applied')).status?.hookSync,
    ).toBeUndefined();
  },
);
