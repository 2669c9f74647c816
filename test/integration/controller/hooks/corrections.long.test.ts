// What users do next when a hook fails or takes long.
import { expect, test } from 'vitest';
import { createChart, hookJob, ROUND, setRound } from '../../../sources/chart.ts';
import { configMapYaml } from '../../../support/releases.ts';
import { condition, documents, useReleases } from '../fixture.ts';
import { hook, hookStates, podsOf, untilJobExists } from '../hookObjects.ts';
import { deploymentIn, sourceOf } from '../../../support/wavedObjects.ts';

const releases = useReleases();

const heldInRound1 = (job: string) =>
  job.replace('backoffLimit: 0', 'backoffLimit: 0, suspend: {{ eq (int .Values.round) 1 }}');
const patch = (what: string, content: object) =>
  releases.cluster.kubectl(
    'patch',
    '-n',
    releases.namespace,
    what,
    '--type=merge',
    '-p',
    JSON.stringify(content),
  );
const untilAwaited = () =>
  releases.until((release) => condition(release, 'Ready')?.message?.includes('previous sync') === true);

test.each([
  ['fails', 1, ['postSync seed Succeeded']],
  ['succeeds', -1, []],
])('A post-install hook that %s while the next values wait succeeds once', async (_, failsIn, hooks) => {
  await createChart(releases, documents(ROUND, heldInRound1(hookJob('seed', 'post-install', { failsIn }))));
  await untilJobExists(releases, 'seed');
  await setRound(releases, 2);
  await untilAwaited();
  await patch('job/seed', { spec: { suspend: false } });
  expect(hookStates(await releases.ready('Applied'))).toEqual(hooks);
});

test('An install that finishes while the next values wait is not done again by them', async () => {
  const gate = deploymentIn({ wave: -1 }, 'gate', { fail: 'unready' });
  const hooks = [
    hookJob('init', 'pre-install'),
    hookJob('seed', 'post-install'),
    hookJob('migrate', 'pre-upgrade'),
  ];
  const gated = { healthAssessment: {}, syncPolicy: { defaultStrategy: 'waitForHealthy' } } as const;
  await createChart(releases, documents(ROUND, sourceOf(gate), ...hooks), gated);
  await releases.ready('WaitingForWaveHealth');
  const syncPolicy = { dependsOn: [{ name: 'missing' }] };
  await releases.patch({ spec: { content: { helm: { values: { round: 2 } } }, syncPolicy } });
  await releases.ready('WaitingForDependency');
  await releases.healPod();
  await releases.until(({ status }) => status?.stranded?.state === 'Succeeded');

  await releases.patch({ spec: { syncPolicy: { dependsOn: null } } });

  expect(hookStates(await releases.ready('Applied'))).toEqual(['preSync migrate Succeeded']);
});

test.each([
  ['hookTimeout', { hookTimeout: '6s' }, ''],
  ['sync-timeout', {}, 'convoy.kumodo.io/sync-timeout: 6s'],
])('A hook keeps its %s if the next version has another name for it', async (_, helm, annotations) => {
  const job = hookJob('"migrate-{{ .Values.round }}"', 'pre-install', { annotations });
  const content = { type: 'helm' as const, helm: { values: { round: 1 }, ...helm } };
  await createChart(releases, documents(ROUND, heldInRound1(job)), { content });
  await untilJobExists(releases, 'migrate-1');
  await setRound(releases, 2);
  expect(hookStates(await releases.ready('Applied'))).toEqual(['preSync migrate-2 Succeeded']);
});

test('A hook that outlasts its timeout is only replaced by force, and when its pod is gone', async () => {
  const job = hookJob('migrate', 'pre-install').replace(
    'metadata: {annotations: {',
    'metadata: {annotations: { {{ if eq (int .Values.round) 1 }}convoy.kumodo.io/test-delay: 1h{{ end }}',
  );
  const content = { type: 'helm' as const, helm: { values: { round: 1 }, hookTimeout: '2s' } };
  await createChart(releases, documents(ROUND, job), { content });
  const failed = await releases.ready('HookFailed');
  const { api } = releases.cluster;
  const { name } = (await api.waitFor(`/api/v1/namespaces/${releases.namespace}/pods`, () => true)).metadata;
  await patch(`pod/${name}`, { metadata: { finalizers: ['example.com/slow'] } });
  await releases.patch({ spec: { content: { helm: { values: { round: 2 }, hookTimeout: '1h' } } } });
  await untilAwaited();
  await releases.requestSync('now', { force: true });
  await releases.until(
    ({ status }) => status?.hookSync?.request === 'now' && status.hooks?.[0]?.message !== undefined,
  );
  expect(await podsOf(releases, 'migrate')).toEqual([name]);
  await patch(`pod/${name}`, { metadata: { finalizers: null } });
  await releases.ready('Applied');
  expect(condition(failed, 'Ready')?.message).toContain('it was not stopped');
});

test('A hook gets corrected settings that only it has used, and those of a running version stay', async () => {
  const version = (host: string, fail?: 'exit') => {
    const text = JSON.stringify(hook('migrate', fail && { fail }));
    const reading = text.replace('"image"', '"envFrom": [{"configMapRef": {"name": "db"}}], "image"');
    return {
      source: { inline: configMapYaml('db', { host }) },
      lifecycleHooks: { preSync: [JSON.parse(reading) as ReturnType<typeof hook>] },
    };
  };
  await releases.create(version('typo', 'exit'));
  await releases.ready('HookFailed');
  await releases.restartController();
  for (const [host, fail, seen] of [
    ['second', 'exit', 'second'],
    ['right', undefined, 'right'],
    ['next', 'exit', 'right'],
  ] as const) {
    await releases.patch({ spec: version(host, fail) });
    await releases.ready(fail ? 'HookFailed' : 'Applied');
    expect(await releases.dataOf('db')).toEqual({ host: seen });
  }
});

test('What a running hook needs stays while a dependency holds the version back again', async () => {
  await releases.create({ source: { inline: configMapYaml('database') } }, { name: 'database' });
  const syncPolicy = { prune: { orphaned: true }, dependsOn: [{ name: 'database' }] };
  await releases.create({ source: { inline: configMapYaml('web') }, syncPolicy });
  await releases.ready('Applied');
  const text = JSON.stringify(hook('migrate', {}, { spec: { suspend: true } }));
  const reading = text.replace('"image"', '"envFrom": [{"configMapRef": {"name": "db"}}], "image"');
  const source = { inline: documents(configMapYaml('web'), configMapYaml('db')) };
  await releases.patch({ spec: { source, lifecycleHooks: { preSync: [JSON.parse(reading)] } } });
  await releases.until(({ status }) => status?.hooks?.[0]?.uid !== undefined);
  const { uid } = (await releases.find('configmaps/db'))?.metadata ?? {};
  expect(uid).toBeDefined();

  await releases.inline('{unclosed', 'database');
  await releases.ready('RenderFailed', 'database');
  await releases.patch({ metadata: { annotations: { 'example.com/look': 'again' } } });
  await releases.until((release) => /Dependency/.test(condition(release, 'Ready')?.reason ?? ''));
  expect((await releases.find('configmaps/db'))?.metadata.uid).toBe(uid);

  await releases.patch({ spec: { source: { inline: configMapYaml('web') }, lifecycleHooks: null } });
  await releases.inline(configMapYaml('database'), 'database');
  await releases.untilGone('configmaps', 'db');
});
