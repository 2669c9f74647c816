import { expect, test } from 'vitest';
import type { Release, ReleaseSpec } from '../../../../api/release.ts';
import { createChart, hookJob, hookObject, ROUND, setRound } from '../../../sources/chart.ts';
import { readyMessage } from '../../../support/releases.ts';
import { ANY_SCHEMA, crdOf } from '../../../support/crd.ts';
import { LONG_ONLY } from '../../../support/size.ts';
import { deploymentIn, sourceOf } from '../../../support/wavedObjects.ts';
import { useConvoy } from '../../plugin/plugin.ts';
import { useReleases } from '../fixture.ts';

const releases = useReleases();

const create = (objects: string[], spec: Partial<ReleaseSpec> = {}) =>
  createChart(releases, objects.join('---\n'), spec);
const job = (name: string) => releases.find(`jobs/${name}`, '/apis/batch/v1');
const uidOf = async (name: string) => (await job(name))?.metadata.uid;
const hooksIn = ({ status }: Release) =>
  status?.hooks?.map(({ object, name, state }) => `${object?.kind} ${name} ${state}`) ?? [];
const kubectl = (...words: string[]) => releases.cluster.kubectl(...words, '-n', releases.namespace);
const WITH_DELETE_HOOKS = {
  content: { type: 'helm' as const, helm: { values: { round: 1 } }, deleteHooks: true },
};

test('Hooks run once for each install or upgrade, with their objects, and a failed migration keeps the application', async () => {
  const temporary = 'helm.sh/hook-delete-policy: "before-hook-creation,hook-succeeded"';
  await create(
    [
      ROUND,
      `${hookObject('Secret', 'db', 'pre-install')}stringData: {password: {{ randAlpha 9 }}}\n`,
      hookJob('migrate', 'pre-upgrade', { account: 'migrate', failsIn: 4 }),
      hookObject('ServiceAccount', 'migrate', 'pre-upgrade', temporary),
      hookJob('seed', 'post-install'),
      hookJob('cleanup', 'pre-delete', { failsIn: 4 }),
    ],
    { syncPolicy: { prune: { orphaned: true } } },
  );
  expect(hooksIn(await releases.ready('Applied'))).toEqual(['Secret db Succeeded', 'Job seed Succeeded']);
  const [secret, seed] = [await releases.find('secrets/db'), await uidOf('seed')];

  await releases.requestSyncAndWait('forced', { force: true });
  await releases.patch({ spec: { mutations: [{ type: 'labels', labels: { team: 'a' } }] } });
  expect(hooksIn(await releases.ready('Applied'))).toEqual([]);

  const runs = new Set();
  for (const round of [2, 3]) {
    await setRound(releases, round);
    expect(hooksIn(await releases.ready('Applied'))).toEqual([
      'ServiceAccount migrate Succeeded',
      'Job migrate Succeeded',
    ]);
    expect(await releases.find('serviceaccounts/migrate')).toBeUndefined();
    runs.add(await uidOf('migrate'));
  }
  expect(runs.size).toBe(2);

  await setRound(releases, 4);
  expect(readyMessage(await releases.ready('HookFailed'))).toMatch(
    /^preSync hook migrate failed \(batch\/Job migrate/,
  );
  expect(await releases.dataOf('web')).toEqual({ round: '3' });

  await releases.patch({ spec: { pin: { history: 1 } } });
  await releases.ready('Pinned');
  expect([await releases.find('secrets/db'), await uidOf('seed')]).toEqual([secret, seed]);
  await releases.deleteAndWait();
  expect([await job('cleanup'), await releases.find('secrets/db')]).toEqual([undefined, secret]);
});

test('The delete policies of hooks hold when the version is rolled back', async () => {
  const policy = (name: string) => `helm.sh/hook-delete-policy: hook-${name}`;
  await create(
    [
      ROUND,
      hookObject('ServiceAccount', 'check', 'post-upgrade', policy('succeeded')),
      hookJob('smoke', 'post-upgrade', { account: 'check', failsIn: 2, annotations: policy('failed') }),
    ],
    { healthAssessment: { deadline: '1h' }, failurePolicy: { rollback: 'OnReleaseFailure' } },
  );
  await releases.ready('Applied');
  await setRound(releases, 2);
  expect(hooksIn(await releases.ready('RolledBack'))).toEqual([
    'ServiceAccount check Succeeded',
    'Job smoke Failed',
  ]);
  expect([await job('smoke'), await releases.find('serviceaccounts/check')]).toEqual([undefined, undefined]);
});

test('With postHooksAfter: Healthy, hooks after the install wait until the application is healthy', async () => {
  await create(
    [sourceOf(deploymentIn({ wave: 0 }, 'web', { fail: 'unready' })), hookJob('smoke', 'post-install')],
    { content: { type: 'helm', helm: { postHooksAfter: 'Healthy' } } },
  );
  await releases.until(
    ({ status }) => status?.hooks?.[0]?.message === 'it runs when all objects are healthy',
  );
  expect(await job('smoke')).toBeUndefined();
  await releases.healPod();
  expect(hooksIn(await releases.ready('Applied'))).toEqual(['Job smoke Succeeded']);
});

test('Delete hooks run around the deletion, and the advice for one that fails works', async () => {
  await create(
    [ROUND, hookJob('backup', 'pre-delete', { failsIn: 1 }), hookObject('ConfigMap', 'gone', 'post-delete')],
    WITH_DELETE_HOOKS,
  );
  await releases.ready('Applied');
  await releases.delete();
  const failed = (release: Release) => readyMessage(release).includes('preDelete hook backup failed');
  const message = readyMessage(await releases.until(failed));
  const first = await uidOf('backup');
  const follow = (advice: string) => {
    const [, command = ''] = new RegExp(`${advice}: kubectl (.*)`).exec(message) ?? [];
    return releases.cluster.kubectl(...command.replaceAll("'", '').split(' '));
  };
  const again = ['release', 'sync', 'app', '-n', releases.namespace];
  expect(message).toContain(`to run it again: kubectl convoy ${again.join(' ')}`);
  for (let round = 0; round < 2; round++)
    expect(await useConvoy(releases.cluster)([...again, '--wait'])).toMatchObject({
      code: 1,
      stdout: expect.not.stringContaining('already requested') as string,
      stderr: expect.stringContaining('backup failed') as string,
    });
  await releases.until((release) => failed(release) && release.status?.hooks?.[0]?.uid !== first);
  expect(await releases.dataOf('web')).toEqual({ round: '1' });
  await follow('to go on without delete hooks');
  await releases.untilGone('release', 'app');
  expect([await releases.dataOf('web'), await releases.find('configmaps/gone')]).toEqual([
    undefined,
    undefined,
  ]);
});

test.each([
  ['background', true],
  ['orphan', false],
])('With --cascade=%s, whether delete hooks run is %s', async (cascade, runs) => {
  await create(
    [ROUND, hookObject('ConfigMap', 'before', 'pre-delete'), hookObject('ConfigMap', 'after', 'post-delete')],
    WITH_DELETE_HOOKS,
  );
  await releases.ready('Applied');
  await kubectl('delete', 'release', 'app', `--cascade=${cascade}`);
  const exists = async (name: string) => (await releases.find(`configmaps/${name}`)) !== undefined;
  expect([await exists('before'), await exists('after'), await exists('web')]).toEqual([runs, runs, !runs]);
});

test('An instance that is a hook of the chart goes with the CRD of the chart', LONG_ONLY, async () => {
  const group = `${releases.namespace}.example`;
  const crd = crdOf({ group, kind: 'Thing', schema: ANY_SCHEMA });
  await create([
    `${JSON.stringify(crd)}\n`,
    hookObject('Thing', 'first', 'post-install').replace('v1', `${group}/v1`),
  ]);
  await releases.ready('Applied');
  await releases.deleteAndWait();
  expect(
    await releases.findAt(`/apis/apiextensions.k8s.io/v1/customresourcedefinitions/things.${group}`),
  ).toBeUndefined();
});
