// What happens to a hook that still runs when another sync, a pin or a rollback comes.
import { expect, test } from 'vitest';
import type { LifecycleHook, ReleaseSpec } from '../../../../api/release.ts';
import { configMapYaml, readyMessage } from '../../../support/releases.ts';
import { LONG_ONLY } from '../../../support/size.ts';
import { deploymentIn, sourceOf } from '../../../support/wavedObjects.ts';
import { ends } from '../../apply/fixture.ts';
import { useConvoy } from '../../plugin/plugin.ts';
import { documents, resultOfSync, rolloutIs, useReleases } from '../fixture.ts';
import { hook, hookNamed, hookStates, jobNamed, jobs, untilJobExists } from '../hookObjects.ts';

const releases = useReleases();
const convoy = useConvoy(releases.cluster);
const rollback = (...flags: string[]) => convoy(['rollback', 'app', '-n', releases.namespace, ...flags]);

type Hooks = NonNullable<ReleaseSpec['lifecycleHooks']>;
const held = (more: Partial<LifecycleHook> = {}) => [hook('work', { fail: 'unready' }, more)];
const web = (key: string) => configMapYaml('web', { key });
const push = (key: string, lifecycleHooks: Hooks) =>
  releases.patch({ spec: { source: { inline: web(key) }, lifecycleHooks } });
const untilAwaited = () =>
  releases.until((release) => readyMessage(release).includes('previous sync has ended'));

/** Version 1 runs, and so does the hook of version 2. @returns the name of its Job */
async function whileHookRuns(hooks: Hooks): Promise<string> {
  await releases.create({ source: { inline: web('1') } });
  await releases.ready('Applied');
  await push('2', hooks);
  return hookNamed(await untilJobExists(releases, 'work'), 'work').job ?? '';
}

async function expectRunning(job: string): Promise<void> {
  expect((await jobNamed(releases, job)).metadata).not.toHaveProperty('deletionTimestamp');
}

test('A request joins the sync whose hook runs, and the hook runs once', async () => {
  const job = await whileHookRuns({ preSync: held() });
  await releases.requestSync('pipeline');
  await releases.until(({ status }) => status?.hookSync?.request === 'pipeline');
  await releases.healPod();
  const done = await releases.ready('Applied');
  expect([resultOfSync(done, 'pipeline'), hookNamed(done, 'work').job]).toEqual(['Applied', job]);
});

test('A new render waits for the hook, whatever timeout its own hook has, and a forced sync stops it', async () => {
  const job = await whileHookRuns({ preSync: held() });
  await push('3', { preSync: held({ timeout: '1ms' }) });
  expect(readyMessage(await untilAwaited())).toContain(`release sync app -n ${releases.namespace} --force`);
  await expectRunning(job);

  await push('3', { preSync: [hook('work')] });
  await releases.requestSync('now', { force: true });
  await releases.ready('Applied');
  expect(await releases.dataOf('web')).toEqual({ key: '3' });
  expect(await releases.event('Normal', 'HookEnded', 'preSync hook work was stopped')).toBeDefined();
});

test('A request for a changed hook waits, and then runs it', LONG_ONLY, async () => {
  const job = await whileHookRuns({ preSync: held() });
  await push('2', { preSync: [hook('work')] });
  await releases.requestSync('pipeline');
  await untilAwaited();
  await releases.healPod();
  expect(hookNamed(await releases.ready('Applied'), 'work').job).not.toBe(job);
});

test('A hook whose pod cannot start does not delay its fix', LONG_ONLY, async () => {
  await whileHookRuns({ preSync: [hook('work', { fail: 'image-pull' }, { timeout: '1h' })] });
  await push('3', { preSync: [hook('work')] });
  await releases.ready('Applied');
  expect(await releases.dataOf('web')).toEqual({ key: '3' });
});

test('A pin stops a postSync hook', LONG_ONLY, async () => {
  await whileHookRuns({ postSync: held() });
  await releases.patch({ spec: { pin: { history: 1 }, lifecycleHooks: null } });
  await releases.ready('Pinned');
  expect(await jobs(releases)).toEqual([]);
});

test('A rollback waits for a migration and advises --force, which goes back beside it', async () => {
  await releases.create({ source: { inline: web('1') } });
  await releases.ready('Applied');
  await push('2', {});
  await releases.ready('Applied');
  await push('3', { preSync: held(), postSync: [hook('tell')] });
  const { job = '' } = hookNamed(await untilJobExists(releases, 'work'), 'work');

  await releases.patch({ spec: { pin: { history: 1 } } });
  await untilAwaited();
  expect(await ends(124, rollback('--to', '1', '--timeout', '4s'))).toContain('--to 1 --force');
  expect(await ends(0, rollback('--force'))).toContain('It runs version 1');
  expect(await releases.dataOf('web')).toEqual({ key: '1' });
  expect(hookStates(await releases.get())).toEqual(['preSync work Running', 'postSync tell Skipped']);
  await expectRunning(job);

  // The sync of version 3 was cut short, so it begins again.
  await releases.patch({ spec: { pin: null, lifecycleHooks: { preSync: [hook('work')] } } });
  await untilAwaited();
  await releases.healPod();
  expect(hookStates(await releases.ready('Applied'))).toEqual([
    'preSync work Succeeded',
    'postSync tell Succeeded',
  ]);
});

test('A forced pin passes a failing hook and a closed gate', LONG_ONLY, async () => {
  const gated = (delay: string) =>
    sourceOf(
      deploymentIn({ wave: 0 }, 'db', { fail: 'unready' }),
      deploymentIn({ wave: 1, strategy: 'waitForHealthy' }, 'api', { delay }),
    );
  await releases.create({ source: { inline: gated('0s') }, healthAssessment: {} });
  await releases.healPod();
  await releases.ready('Applied');
  await releases.inline(gated('1ms'));
  await releases.ready('Applied');
  await releases.cluster.kubectl('delete', 'pods', '-l', 'app=db', '-n', releases.namespace, '--wait=false');
  await releases.ready('WaitingForWaveHealth');
  await releases.patch({ spec: { lifecycleHooks: { preSync: [hook('work', { fail: 'exit' })] } } });
  expect(await ends(1, rollback())).toContain('--to 1 --force');

  const flags = ['--to', '1', '--reason', 'INC-1', '--force', '-n', releases.namespace];
  expect(await ends(0, convoy(['release', 'pin', 'app', ...flags]))).toContain('The pin is forced');
  await releases.until(({ status }) => status?.history?.length === 3);
  expect(JSON.stringify(await releases.find('deployments/api', '/apis/apps/v1'))).toContain(
    'test-delay":"0s"',
  );
});

const SMOKE = {
  healthAssessment: { deadline: '1h' },
  failurePolicy: { rollback: 'OnReleaseFailure', postSync: 'FailRollout' },
  lifecycleHooks: { postSyncAfter: 'Healthy', postSync: [hook('smoke')], syncFailed: [hook('alarm')] },
} satisfies Partial<ReleaseSpec>;
const store = (fail: 'unready' | 'crash') => sourceOf(deploymentIn({ wave: 0 }, 'store', { fail }));

test('With postSyncAfter: Healthy, the test starts when the pods are ready, and never for a version that misses its deadline', async () => {
  await releases.create({ source: { inline: store('unready') }, ...SMOKE });
  await releases.until((release) =>
    readyMessage(release).includes('spec.lifecycleHooks.postSyncAfter: Applied'),
  );
  expect(await jobs(releases)).toEqual([]);
  await releases.healPod();
  expect(hookStates(await releases.until(rolloutIs('Succeeded')))).toContain('postSync smoke Succeeded');

  await releases.inlineWithin('1s', store('crash'));
  const back = await releases.until(rolloutIs('RolledBack'));
  expect(back.status?.hooks?.map(({ state, message }) => `${state}: ${message}`)).toEqual([
    'Skipped: the render was rolled back',
    'Skipped: it does not run for an automatic rollback',
  ]);
  expect(back.status?.history?.map(({ unproven }) => unproven)).toEqual([true, undefined]);
});

/** Version 1 is healthy, the deciding test of version 2 runs, and version 3 waits for it. */
async function whileTestIsAwaited(second: string, postSyncAfter = 'Healthy'): Promise<void> {
  await releases.create({
    source: { inline: web('1') },
    healthAssessment: { deadline: '1h' },
    failurePolicy: SMOKE.failurePolicy,
  });
  await releases.ready('Applied');
  await releases.patch({
    spec: { source: { inline: second }, lifecycleHooks: { postSync: held(), postSyncAfter } },
  });
  await untilJobExists(releases, 'work');
  await releases.inline(documents(web('3'), store('crash')));
  await untilAwaited();
}

test(
  'A version that passes its test while the next one waits is the one to go back to',
  LONG_ONLY,
  async () => {
    await whileTestIsAwaited(web('2'));
    await releases.healPod();
    await releases.until(({ status }) => status?.history?.length === 3);
    await releases.patch({ spec: { healthAssessment: { deadline: '1s' } } });
    await releases.until(rolloutIs('RolledBack'));
    expect(await releases.dataOf('web')).toEqual({ key: '2' });
  },
);

test('A hanging test does not keep its crashing version running', LONG_ONLY, async () => {
  await whileTestIsAwaited(documents(web('2'), store('crash')), 'Applied');
  await releases.patch({ spec: { healthAssessment: { deadline: '1s' } } });
  await releases.event('Normal', 'HookEnded', 'the render was rolled back');
  const { status } = await releases.until((release) => release.status?.history?.length === 3);
  expect(status?.lastHealthy?.renderRef).toBe(status?.history?.at(-1)?.renderRef);
});

test(
  'After a forced pin, a plain pin to the version that it has left runs the hooks again',
  LONG_ONLY,
  async () => {
    await releases.create({ source: { inline: web('1') } });
    await releases.ready('Applied');
    await push('2', { preSync: [hook('work')] });
    const { job } = hookNamed(await releases.ready('Applied'), 'work');
    await ends(0, rollback('--force'));
    await ends(0, rollback('--to', '2'));
    expect(hookNamed(await releases.get(), 'work').job).not.toBe(job);
  },
);

test('A forced sync stops the migration that runs beside a forced pin', LONG_ONLY, async () => {
  const job = await whileHookRuns({ preSync: held() });
  await ends(0, rollback('--to', '1', '--force'));
  await releases.requestSync('now', { force: true });
  await releases.untilGone('job', job);
  expect(await releases.dataOf('web')).toEqual({ key: '1' });
});
