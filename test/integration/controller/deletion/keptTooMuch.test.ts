// What does not wait beside a claim, and the warnings about what stays.
import { expect, test } from 'vitest';
import { LONG_ONLY } from '../../../support/size.ts';
import { sourceOf } from '../../../support/wavedObjects.ts';
import { useConvoy } from '../../plugin/plugin.ts';
import { useReleases } from '../fixture.ts';
import { childOf, DATA, filler, KEEPS_DATA, LOGIN, objectsOf, prunes, workloadOf } from './database.ts';

const releases = useReleases();
const convoy = useConvoy(releases.cluster);
const { waits, install, change, release } = objectsOf(releases);
const why = async (name: string) =>
  (await convoy(['release', 'why', name, '-n', releases.namespace, '-o', 'json'])).stdout;
const named = (name: string, object: object) => ({ ...object, metadata: { name } });

test('A Secret from the source does not wait with a claim, nor does an optional ConfigMap', async () => {
  const reader = (name: string, envFrom: object[]) =>
    named(
      name,
      workloadOf('Deployment', { replicas: 0 }, { containers: [{ name: 'a', image: 'a', envFrom }] }),
    );
  const staying = reader('stays', [{ configMapRef: { name: 'overrides', optional: true } }]);
  const web = reader('web', [{ secretRef: { name: 'login' } }]);
  await install('app', [DATA, LOGIN, web, staying, filler('overrides')], KEEPS_DATA);
  await change('app', [staying]);
  await expect.poll(() => waits()).toEqual({ PersistentVolumeClaim: 'Grace' });
  expect([await releases.find('secrets/login'), await releases.find('configmaps/overrides')]).toEqual([
    undefined,
    undefined,
  ]);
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
