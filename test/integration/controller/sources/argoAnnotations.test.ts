import { expect, test } from 'vitest';
import { configMapYaml } from '../../../support/releases.ts';
import { documents, useReleases } from '../fixture.ts';

const releases = useReleases();

const job = (name: string, hook: string) => `apiVersion: batch/v1
kind: Job
metadata: {${name}, annotations: {argocd.argoproj.io/hook: ${hook}}}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: a}]}}}
`;
const LATE = configMapYaml(
  'late, annotations: {argocd.argoproj.io/sync-wave: "5", argocd.argoproj.io/sync-options: Prune=false}',
);
const HOOKS = [job('generateName: migrate-', 'PreSync'), job('name: wipe', 'PostDelete')];
const jobs = async () =>
  (await releases.cluster.kubectl('get', 'jobs', '-n', releases.namespace, '-o', 'name')).trim();

test('The hooks, waves and options of Argo CD are followed', async () => {
  await releases.create({
    source: { inline: documents(LATE, configMapYaml('early'), ...HOOKS) },
    content: { compatibility: ['ArgoCD'] },
    healthAssessment: {},
    syncPolicy: { prune: { orphaned: true } },
  });
  await releases.ready('Applied');
  expect(await jobs()).toBe('job.batch/migrate');
  const version = async (name: string) =>
    Number((await releases.find(`configmaps/${name}`))?.metadata.resourceVersion);
  expect(await version('early')).toBeLessThan(await version('late'));

  await releases.inline(documents(configMapYaml('early', { key: 'changed' }), ...HOOKS));
  expect((await releases.ready('Applied')).status?.hooks).toMatchObject([{ state: 'Succeeded' }]);
  expect(await releases.dataOf('late')).toBeDefined();

  const wiped = releases.cluster.api.waitForNamed(
    `/apis/batch/v1/namespaces/${releases.namespace}/jobs`,
    'wipe',
    () => true,
  );
  await releases.deleteAndWait();
  await wiped;
  expect([await releases.dataOf('early'), await releases.dataOf('late')]).toEqual([
    undefined,
    { key: 'value' },
  ]);
});

test('An applied object that gets hook: Skip is neither changed nor pruned', async () => {
  await releases.create({
    source: { inline: documents(configMapYaml('data'), configMapYaml('web')) },
    content: { compatibility: ['ArgoCD'] },
    syncPolicy: { prune: { orphaned: true } },
  });
  await releases.ready('Applied');
  const skipped = configMapYaml('data, annotations: {argocd.argoproj.io/hook: Skip}', { key: 'changed' });
  await releases.inline(documents(skipped, configMapYaml('web')));
  await releases.ready('Applied');
  expect(await releases.dataOf('data')).toEqual({ key: 'value' });
});

test('A claim of a later wave than its workload is deleted with it', async () => {
  const claim = `apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data, annotations: {argocd.argoproj.io/sync-wave: "1"}}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
`;
  const pod = `apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  nodeName: node-0
  terminationGracePeriodSeconds: 0
  containers: [{name: a, image: a}]
  volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
`;
  await releases.create({
    source: { inline: documents(claim, pod) },
    syncPolicy: { prune: { grace: '0s' } },
    content: { compatibility: ['ArgoCD'] },
  });
  await releases.applied();
  await releases.deleteAndWait();
  expect(await releases.find('persistentvolumeclaims/data')).toBeUndefined();
});

test('Without the field, an event says that they are ignored', async () => {
  await releases.create({ source: { inline: LATE } });
  const events = `/apis/events.k8s.io/v1/namespaces/${releases.namespace}/events`;
  const event = await releases.cluster.api.waitFor(events, ({ note }) =>
    String(note).includes('compatibility'),
  );
  expect(event['type']).toBe('Warning');
});
