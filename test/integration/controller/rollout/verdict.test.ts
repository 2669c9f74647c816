// What the shortest Release says about a version, and what becomes of a version whose successor cannot start.
import { expect, test } from 'vitest';
import { API_VERSION } from '../../../../api/group.ts';
import type { Stranded } from '../../../../api/release.ts';
import { configMapYaml, readyMessage } from '../../../support/releases.ts';
import { LONG_ONLY } from '../../../support/size.ts';
import { claimOf, configMapIn, deploymentIn, sourceOf } from '../../../support/wavedObjects.ts';
import { ends } from '../../apply/fixture.ts';
import { useConvoy } from '../../plugin/plugin.ts';
import { condition, documents, resultOfSync, rolloutIs, useReleases } from '../fixture.ts';
import { hook, type HookFate, hookStates, hookYaml, jobs, untilHook } from '../hookObjects.ts';

const releases = useReleases();
const convoy = useConvoy(releases.cluster);
const run = (code: number, ...words: string[]) =>
  ends(code, convoy([...words, 'app', '-n', releases.namespace]));

const UNREADY = { fail: 'unready' };
const web = (version: number, fate = {}, name = 'web') =>
  deploymentIn({ wave: 0 }, name, { delay: `${version}ms`, ...fate });
const GATED = configMapIn({ wave: 1, strategy: 'waitForHealthy' }, 'gated');
const TYPO = 'kind: [';
const BACK = {
  healthAssessment: { deadline: '10m' },
  failurePolicy: { rollback: 'OnReleaseFailure' },
} as const;
const deployment = (name: string) => releases.find(`deployments/${name}`, '/apis/apps/v1');
const untilStranded = (isSo: (stranded: Partial<Stranded>) => boolean) =>
  releases.until(({ status }) => isSo(status?.stranded ?? {}));

async function install(spec = {}) {
  await releases.create({ source: { inline: sourceOf(web(1)) }, ...spec });
  return (await releases.ready('Applied')).status?.lastSuccessful?.renderRef;
}

test('With wait: false no wave waits, but Ready, other Releases and rollback go by health', async () => {
  const good = await install({ healthAssessment: { wait: false } });
  for (const version of [2, 3]) {
    await releases.inline(sourceOf(web(version, UNREADY), GATED));
    await releases.until(({ status }) => status?.history?.length === version);
  }
  const { status } = await releases.ready('Progressing');
  expect(status?.lastHealthy?.renderRef).toBe(status?.lastAttempted?.renderRef);
  expect(await releases.find('configmaps/gated')).toBeDefined();
  const syncPolicy = { dependsOn: [{ name: 'app' }] };
  await releases.create({ source: { inline: configMapYaml('later') }, syncPolicy }, { name: 'later' });
  await releases.ready('WaitingForDependency', 'later');

  await run(0, 'rollback');

  expect((await releases.ready('Pinned')).status?.pin?.renderRef).toBe(good);
  await releases.ready('Applied', 'later');
});

test('A test waits for the new pods and says so, and a version that fails it is rolled back', async () => {
  const good = await install(BACK);
  await releases.inline(
    documents(sourceOf(web(2, UNREADY)), hookYaml('smoke', 'postSync', { fail: 'exit' })),
  );
  await releases.until((release) => readyMessage(release).includes('postSyncAfter: Applied'));
  expect(await jobs(releases)).toEqual([]);

  await releases.healPod();

  const { status } = await releases.ready('RolledBack');
  expect(status?.lastHealthy?.renderRef).toBe(good);
  expect(status?.history?.[0]?.unproven).toBe(true);
});

test(
  'A rollout that misses its deadline before its hook has started names the setting',
  LONG_ONLY,
  async () => {
    await install(BACK);
    await releases.inline(documents(sourceOf(web(2, UNREADY)), hookYaml('schema', 'postSync')));
    await releases.until((release) => readyMessage(release).includes('postSyncAfter: Applied'));
    await releases.patch({ spec: { healthAssessment: { deadline: '1ms' } } });
    const { status } = await releases.until(rolloutIs('RolledBack'));
    expect(status?.rollout?.message).toContain('postSyncAfter: Applied');
  },
);

/** Version 2 waits at a gate when the source stops rendering. Then its pod becomes ready. */
async function strandAtGate(fate: HookFate) {
  await install({ healthAssessment: {} });
  await releases.inline(documents(sourceOf(web(2, UNREADY), GATED), hookYaml('smoke', 'postSync', fate)));
  await releases.ready('WaitingForWaveHealth');
  await releases.inline(TYPO);
  await releases.ready('RenderFailed');
  await releases.healPod();
}

test('Behind a typo, a version finishes its waves, and the commands and events show its failed test', async () => {
  await strandAtGate({ fail: 'exit' });

  const failed = await releases.until((release) =>
    /the version before .*hook smoke failed/.test(readyMessage(release)),
  );

  expect(await releases.find('configmaps/gated')).toBeDefined();
  expect(condition(failed, 'Ready')?.reason).toBe('RenderFailed');
  expect(failed.status?.stranded?.state).toBe('Failed');
  await releases.event('Warning', 'HookFailed', 'postSync hook smoke failed');
  for (const command of ['status', 'why'])
    expect((await convoy(['release', command, 'app', '-n', releases.namespace])).stdout).toMatch(
      /Hooks of the version before .*\n.*\nsmoke +postSync +Failed/,
    );
});

test('A deletion stops the hook of such a version', LONG_ONLY, async () => {
  await strandAtGate({ delay: '1h' });
  await untilStranded(({ hooks }) => hooks?.[0]?.uid !== undefined);
  await releases.deleteAndWait();
  await expect.poll(() => jobs(releases)).toEqual([]);
});

test('Its test does not start beside the migration of the next version', LONG_ONLY, async () => {
  await install();
  await releases.inline(documents(sourceOf(web(2, UNREADY)), hookYaml('smoke', 'postSync')));
  await releases.until(({ status }) => status?.history?.length === 2);
  const lifecycleHooks = { preSync: [hook('migrate', { delay: '1h' }, { timeout: '1s' })] };
  await releases.patch({ spec: { source: { inline: sourceOf(web(3)) }, lifecycleHooks } });
  await untilHook(releases, 'migrate', 'Failed');
  await releases.healPod();
  await untilStranded(({ hooks }) => hooks?.[0]?.message?.includes('still at work') === true);

  await releases.cluster.kubectl('delete', 'jobs', '--all', '-n', releases.namespace);

  const passed = await untilStranded(({ state }) => state === 'Succeeded');
  expect(passed.status?.history?.[0]?.unproven).toBeUndefined();
  expect(hookStates(passed)).toEqual(['preSync migrate Failed']);
});

test('A renamed workload is pruned when its successor is healthy', async () => {
  await install({ syncPolicy: { prune: { orphaned: true } } });
  await releases.inline(sourceOf(web(2, UNREADY, 'renamed')));
  await releases.until(({ status }) => status?.history?.length === 2);
  expect(await deployment('web')).toBeDefined();
  await releases.until((release) => readyMessage(release).includes('prune.after: Applied'));
  await releases.healPod();
  await expect.poll(() => deployment('web')).toBeUndefined();
});

test.each([
  ['ReadWriteOnce', false],
  ['ReadWriteMany', true],
])('If its successor needs its %s claim, it stays: %s', LONG_ONLY, async (mode, stays) => {
  const claim = sourceOf(claimOf('data')).replace('ReadWriteOnce', mode);
  const volumes = JSON.stringify([{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }]);
  const mounting = (name: string) =>
    documents(claim, sourceOf(web(1, {}, name)).replace('"containers"', `"volumes":${volumes},"containers"`));
  await releases.create({ source: { inline: mounting('web') }, syncPolicy: { prune: { orphaned: true } } });
  await releases.applied();
  await releases.inline(mounting('renamed'));
  await releases.applied();
  await expect.poll(async () => (await deployment('web')) !== undefined).toBe(stays);
});

test('In manual mode, a request whose test waits for health does not undo a repair', LONG_ONLY, async () => {
  const inline = documents(sourceOf(web(1, UNREADY)), hookYaml('smoke', 'postSync'));
  await releases.create({ source: { inline }, syncPolicy: { mode: 'Manual' } });
  await releases.requestSync('approved');
  await releases.until((release) => readyMessage(release).includes('postSyncAfter: Applied'));
  await releases.cluster.kubectl('set', 'image', 'deployment/web', '*=repaired', '-n', releases.namespace);
  expect(resultOfSync(await releases.ready('WaitingForSync'), 'approved')).toContain('an edit by hand');
  expect(JSON.stringify((await deployment('web'))?.['spec'])).toContain('repaired');
});

test.each([
  ['depends on it', 'Release', { dependsOn: [{ name: 'app' }] }],
  [
    'is in a later wave, and in a set',
    'ReleaseSet',
    { waveStrategy: { wave: 1, strategy: 'waitForHealthy' } },
  ],
])('A parent becomes ready although its child %s', LONG_ONLY, async (_, kind, syncPolicy) => {
  const metadata = { name: 'child' };
  const own = { source: { inline: configMapYaml('child') }, syncPolicy };
  const generators = [{ as: 'one', list: [{ name: 'a' }] }];
  const spec = kind === 'Release' ? own : { generators, template: { metadata, spec: own } };
  await releases.create({ source: { inline: sourceOf({ apiVersion: API_VERSION, kind, metadata, spec }) } });
  await releases.ready('Applied');
  expect(await releases.find('configmaps/child')).toBeDefined();
});

test('A hook with an unknown phase rejects the version, and one in another case runs', async () => {
  await install();
  await releases.inline(documents(sourceOf(web(2)), hookYaml('migrate', 'SyncFail' as never)));
  expect(readyMessage(await releases.ready('RenderFailed'))).toContain('allowed is preSync');
  await releases.inline(documents(sourceOf(web(2)), hookYaml('migrate', 'PreSync' as never)));
  expect(hookStates(await releases.ready('Applied'))).toEqual(['preSync migrate Succeeded']);
});

test('sync --wait fails behind a closed gate when the rollout has failed', LONG_ONLY, async () => {
  const inline = sourceOf(web(1, UNREADY), GATED);
  await releases.create({ source: { inline }, ...BACK, healthAssessment: { deadline: '1s' } });
  expect(await run(1, 'release', 'sync', '--wait')).toContain('RolloutFailed');
});
