// What a revert needs beside a claim, and the warnings about what stays.
import { expect, test } from 'vitest';
import { UPDATE_POLICY } from '../../../../api/annotations.ts';
import { LONG_ONLY } from '../../../support/size.ts';
import { readyMessage } from '../../../support/releases.ts';
import { sourceOf } from '../../../support/wavedObjects.ts';
import { useConvoy } from '../../plugin/plugin.ts';
import { useReleases } from '../fixture.ts';
import {
  childOf,
  DATA,
  filler,
  LOGIN,
  objectsOf,
  podOf,
  prunes,
  statefulSetOf,
  workloadOf,
} from './database.ts';

const releases = useReleases();
const convoy = useConvoy(releases.cluster);
const { uids, waits, install, change, release } = objectsOf(releases);
const GRACE = prunes({ grace: '1h' });
const why = async (name: string) =>
  (await convoy(['release', 'why', name, '-n', releases.namespace, '-o', 'json'])).stdout;
const named = (name: string, object: object, annotations = {}) => ({
  ...object,
  metadata: { name, annotations },
});

test('A key that only another workload has read waits with the claim, and an optional ConfigMap does not wait', async () => {
  const reader = (name: string, envFrom: object[]) =>
    named(
      name,
      workloadOf('Deployment', { replicas: 0 }, { containers: [{ name: 'a', image: 'a', envFrom }] }),
    );
  const staying = reader('stays', [{ configMapRef: { name: 'overrides', optional: true } }]);
  const web = reader('web', [{ secretRef: { name: 'login' } }]);
  await install('app', [DATA, LOGIN, named('unread', LOGIN), web, staying, filler('overrides')], GRACE);
  await change('app', [staying]);
  await expect.poll(waits).toEqual({ PersistentVolumeClaim: 'Grace', Secret: 'Grace' });
  expect([await releases.find('secrets/unread'), await releases.find('configmaps/overrides')]).toEqual([
    undefined,
    undefined,
  ]);
});

test('A removed Release whose StatefulSet has claims keeps running', async () => {
  await install('all', [childOf('db', [LOGIN, statefulSetOf('Retain')])], GRACE);
  await expect.poll(() => releases.find('persistentvolumeclaims/data-db-0')).toBeDefined();
  await change('all', []);
  await expect.poll(() => waits('all')).toEqual({ Release: 'Grace' });
});

test('Recreate refuses a claim that has the grace of its parent', async () => {
  const claim = (storageClassName: string) =>
    named(
      'data',
      { ...DATA, spec: { ...(DATA as { spec: object }).spec, storageClassName } },
      { [UPDATE_POLICY]: 'Recreate' },
    );
  await install('all', [childOf('db', [claim('slow')])], GRACE);
  await releases.ready('Applied', 'db');
  const before = await uids();
  await change('all', [childOf('db', [claim('fast')])]);
  expect(readyMessage(await releases.ready('DryRunFailed', 'db'))).toContain(
    'the grace of a parent Release protects its data',
  );
  expect(await uids()).toEqual(before);
});

test('A successor on the claim of a removed Release gets a warning, whose command stops only the old workload', async () => {
  await install('all', [childOf('old', [DATA, LOGIN, workloadOf()])], GRACE);
  await releases.ready('Applied', 'old');
  const before = await uids();
  await change('all', [childOf('new', [named('next', workloadOf('Deployment', {}, podOf()))])]);
  const command = `release prune all release/old -n ${releases.namespace}`;
  for (const name of ['old', 'new', 'all']) await expect.poll(() => why(name)).toContain(command);
  await releases.event('Warning', 'RemovedReleaseInTheWay', 'has begun to mount PersistentVolumeClaim data');

  expect((await convoy(command.split(' '))).code).toBe(0);
  await expect.poll(() => why('new')).not.toContain('warnings');
  expect([await release('old'), await uids()]).toEqual([undefined, before]);
});

test('A Namespace that is left is named until it is gone', LONG_ONLY, async () => {
  const name = `${releases.namespace}-left`;
  const kept = { name: 'kept', namespace: name, annotations: { 'convoy.kumodo.io/prune': 'disabled' } };
  await install('app', [
    { apiVersion: 'v1', kind: 'Namespace', metadata: { name } },
    { apiVersion: 'v1', kind: 'ConfigMap', metadata: kept },
  ]);
  await change('app', []);
  await releases.event('Warning', 'LeftBehind', `kubectl delete namespace ${name}`);
  await expect.poll(() => why('app')).toMatch(`ConfigMap kept in ${name} is left in it`);
  await releases.cluster.api.must('DELETE', `/api/v1/namespaces/${name}`);
  expect(await why('app')).not.toContain('warnings');
});

test('A Release is deleted after the one that depends on it', LONG_ONLY, async () => {
  const held = { ...filler('held'), metadata: { name: 'held', finalizers: ['example.com/operator'] } };
  const dependent = childOf('db', [held], { ...prunes(), dependsOn: [{ name: 'operator' }] });
  await install('all', [childOf('operator', [filler('operator')]), dependent]);
  await releases.ready('Applied', 'db');
  await releases.inline(sourceOf(filler('all')), 'all');
  await releases.ready('PruneFailed', 'all');
  expect([await release('db'), (await release('operator'))?.name]).toEqual([undefined, 'operator']);
  await releases.patchConfigMap('held', { metadata: { finalizers: null } });
  await expect.poll(() => release('operator')).toBeUndefined();
});
