// What the losses of the comparison with helm do not draw.
import { expect, onTestFinished, test } from 'vitest';
import { API_VERSION } from '../../../../api/group.ts';
import { ownerLabels } from '../../../../api/ownership.ts';
import type { ReleaseStatus } from '../../../../api/release.ts';
import type { ApiObject } from '../../../controlplane/apiAccess.ts';
import { createNamespace } from '../../../controlplane/fixture.ts';
import { lose } from '../../../helm/losses.ts';
import { createChart, hookJob, hookObject, setRound } from '../../../sources/chart.ts';
import { JudgingWebhook } from '../../../support/admissionWebhook.ts';
import { configMapYaml, readyMessage, releasesPath } from '../../../support/releases.ts';
import { LONG_ONLY } from '../../../support/size.ts';
import { useConvoy } from '../../plugin/plugin.ts';
import { useReleases } from '../fixture.ts';

const releases = useReleases();
const convoy = useConvoy(releases.cluster);
const kubectl = (line: string, namespace = releases.namespace) =>
  releases.cluster.kubectl(...line.split(' '), '-n', namespace);
const passwordIn = (namespace?: string) => kubectl('get secret db -o jsonpath={.data.password}', namespace);

const SECRET =
  'apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData: {password: "{{ randAlpha 16 }}", round: "{{ .Values.round }}"}\n';
const CHART = [SECRET, hookJob('init', 'pre-install'), hookJob('migrate', 'pre-upgrade')].join('---\n');
const SEED_JOB =
  'apiVersion: batch/v1\nkind: Job\nmetadata: {name: seed}\nspec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: a}]}}}';
const WITH_JOB = `${configMapYaml('web')}\n---\n${SEED_JOB}`;

function web(container: object, annotations = {}) {
  const template = {
    metadata: { labels: { a: 'b' }, annotations },
    spec: { containers: [{ name: 'a', ...container }] },
  };
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'web' },
    spec: { selector: { matchLabels: { a: 'b' } }, template },
  };
}

async function rebuild(namespace: string) {
  await kubectl(`delete namespace ${namespace}`);
  await kubectl(`create namespace ${namespace}`);
}

test('A first rollout that fails returns to what it has taken over, whose old password stays hidden', async () => {
  const env = [
    { name: 'DB', value: 'old-Password-4711' },
    { name: 'DROPPED', value: 'yes' },
  ];
  const path = `/apis/apps/v1/namespaces/${releases.namespace}/deployments`;
  const { spec } = await releases.cluster.api.must(
    'POST',
    `${path}?fieldManager=kubectl-create`,
    web({ image: 'a:1', env }),
  );
  await kubectl('rollout status deployment/web');
  await releases.createSecret('given', { db: 'new-Password-0815' });
  const bad = web(
    { image: 'a:2', env: [{ name: 'DB', value: '${db}' }] },
    { 'convoy.kumodo.io/test-fail': 'crash' },
  );
  await releases.create({
    source: { inline: JSON.stringify(bad) },
    content: { variablesFrom: [{ kind: 'Secret', name: 'given' }] },
    healthAssessment: { deadline: '1s' },
    failurePolicy: { rollback: 'OnReleaseFailure' },
  });
  await releases.ready('RolledBack');
  expect((await releases.findAt(`${path}/web`))?.['spec']).toEqual(spec);
  const { stdout } = await convoy(['release', 'history', 'app', '-n', releases.namespace, 'show', '0']);
  expect(stdout).toContain('image: a:1');
  expect(stdout).not.toContain('old-Password');
});

test('Without its source, a Release corrects drift and stays failed', async () => {
  await releases.createConfigMap('source', { data: { 'a.yaml': configMapYaml('web') } });
  await releases.create({ source: { configMap: { name: 'source' } } });
  await releases.ready('Applied');
  await kubectl('delete configmap source');
  await releases.ready('SourceFailed');
  await releases.restartController();
  await kubectl('delete configmap web');
  await expect.poll(() => releases.dataOf('web')).toEqual({ key: 'value' });
  await releases.ready('SourceFailed');
});

test('An install that waits becomes an upgrade if a restore brings its objects meanwhile', async () => {
  await createChart(releases, CHART, { syncPolicy: { mode: 'Manual' } });
  const waiting = await releases.ready('WaitingForSync');
  await releases.cluster.api.must('POST', `/api/v1/namespaces/${releases.namespace}/secrets`, {
    metadata: { name: 'db', labels: ownerLabels(waiting) },
    stringData: { password: 'FromTheBackupXyz', round: 'earlier' },
  });
  await releases.requestSyncAndWait('now');
  expect(await passwordIn()).toBe(btoa('FromTheBackupXyz'));
  expect(await kubectl('get jobs -o name')).toBe('job.batch/migrate\n');
});

test('A status that is emptied comes back from the inventory', async () => {
  await createChart(releases, CHART);
  const { status } = await releases.ready('Applied');
  await kubectl('patch release app --subresource=status --type=json -p [{"op":"remove","path":"/status"}]');
  await releases.patch({ spec: { interval: '1h' } });
  expect((await releases.ready('Applied')).status).toMatchObject({
    chart: status?.chart,
    history: status?.history,
  });
});

test('A child gets its pin back if it vanishes, but not if Convoy deletes it', async () => {
  const spec = { source: { inline: configMapYaml('web') } };
  const child = { apiVersion: API_VERSION, kind: 'Release', metadata: { name: 'app' }, spec };
  await releases.create({ source: { inline: JSON.stringify(child) } }, { name: 'parent' });
  await releases.ready('Applied');
  await releases.patch({ spec: { pin: { history: 1 } } });
  await releases.ready('Pinned');
  await releases.suspend();
  await releases.patch({ metadata: { finalizers: null } });
  await releases.delete();
  await releases.ready('Suspended');
  await releases.patch({ spec: { suspend: null } });
  await releases.ready('Pinned');
  await releases.delete();
  expect((await releases.ready('Applied')).spec.pin).toBeUndefined();
});

test('A restored request to render again makes no new password', async () => {
  await createChart(releases, CHART);
  await releases.ready('Applied');
  await releases.requestSyncAndWait('again', { rerender: true });
  const password = await passwordIn();
  for (const loss of ['restore without status', 'restore without inventory'] as const) {
    await lose(releases, loss);
    await releases.ready('Applied');
    expect(await passwordIn()).toBe(password);
  }
});

test('A Release whose objects are in a restored Namespace is never without a target', async () => {
  const { api } = releases.cluster;
  await releases.create({ source: { inline: WITH_JOB }, healthAssessment: {} });
  const { target } = (await releases.ready('Applied')).status ?? {};
  await releases.controller.stop();
  const before = { ...target, id: `sha256:${'0'.repeat(64)}` };
  await api.must('PATCH', `${releasesPath(releases.namespace)}/app/status`, { status: { target: before } });

  const [seen, stop] = [new Set<string>(), new AbortController()];
  const note = ({ status }: ApiObject) => void seen.add(JSON.stringify((status as ReleaseStatus).target));
  const following = api.follow(releasesPath(releases.namespace), note, stop.signal);
  onTestFinished(() => (stop.abort(), following));
  await expect.poll(() => seen.size).toBe(1);
  await releases.startController();
  await expect.poll(() => seen).toContain(JSON.stringify(target));
  expect([...seen]).toEqual([before, target].map((one) => JSON.stringify(one)));
});

test(
  'Deleted objects are drift, and a pin does not pass for the install of a rebuilt target',
  LONG_ONLY,
  async () => {
    const target = await createNamespace(releases.cluster.api);
    await createChart(releases, CHART, { targetNamespace: target });
    await releases.ready('Applied');
    await setRound(releases, 2);
    await releases.ready('Applied');
    const password = await passwordIn(target);
    await kubectl('delete secrets,jobs --all', target);
    await expect.poll(() => passwordIn(target)).toBe(password);
    await releases.patch({ spec: { pin: { history: 2 } } });
    await releases.ready('Pinned');
    expect(await kubectl('get jobs -o name', target)).toBe('');

    await rebuild(target);
    expect(readyMessage(await releases.ready('RenderFailed'))).toContain('lacks the install hooks');
    await releases.patch({ spec: { pin: null } });
    await releases.ready('Applied');
    expect(await kubectl('get jobs -o name', target)).toBe('job.batch/init\n');
    expect(await passwordIn(target)).toBe(password);
  },
);

test.for([
  ['DryRunFailed', {}, {}],
  ['Suspended', { suspend: true }, { suspend: null }],
  ['WaitingForSync', { syncPolicy: { mode: 'Manual' } }, { syncPolicy: { mode: 'Automatic' } }],
  ['RenderFailed', { source: { inline: 'a: [' } }, { source: { inline: WITH_JOB } }],
] as const)(
  'On a rebuilt target, the Jobs of plain manifests run again, also after %s',
  LONG_ONLY,
  async ([reason, hold, free]) => {
    const target = await createNamespace(releases.cluster.api);
    await releases.create({ source: { inline: WITH_JOB }, targetNamespace: target, healthAssessment: {} });
    await releases.ready('Applied');
    await releases.patch({ spec: hold });
    await kubectl(`delete namespace ${target}`);
    if (reason !== 'Suspended') await releases.until(({ status }) => status?.lastSuccessful === undefined);
    await releases.ready(reason);
    await kubectl(`create namespace ${target}`);
    await releases.patch({ spec: free });
    await releases.ready('Applied');
    expect(await kubectl('get jobs -o name', target)).toBe('job.batch/seed\n');
  },
);

test('A target that is rebuilt in the middle of a reconcile gets an install too', LONG_ONLY, async () => {
  const { api } = releases.cluster;
  const target = await createNamespace(api);
  const source = (round: string) => `${configMapYaml('web', { round })}\n---\n${SEED_JOB}`;
  await releases.create({ source: { inline: source('1') }, targetNamespace: target, healthAssessment: {} });
  await releases.ready('Applied');

  // The reconcile stores its render after the dry run, and before the first wave.
  let rebuilt: Promise<void> | undefined;
  const watched = { resource: 'secrets', operation: 'CREATE', timeoutSeconds: 30 };
  const webhook = await JudgingWebhook.start(api, releases.namespace, watched, async ({ dryRun }) => {
    if (!dryRun) await (rebuilt ??= rebuild(target));
    return undefined;
  });
  onTestFinished(() => webhook.end());
  await webhook.inUse(() => kubectl('create secret generic probe --dry-run=server'));
  await releases.inline(source('2'));
  await releases.ready('Applied');
  expect(rebuilt).toBeDefined();
  expect(await kubectl('get jobs -o name', target)).toBe('job.batch/seed\n');
});

test(
  'Under a quota of Secrets, the oldest history gives way, also to a Secret of the source',
  LONG_ONLY,
  async () => {
    await kubectl('create quota few --hard=count/secrets=3');
    await kubectl('wait --for=jsonpath={.status.used} quota/few');
    await releases.create({ source: { inline: configMapYaml('web') } });
    for (const round of ['2', '3', '4']) {
      await releases.ready('Applied');
      await releases.inline(configMapYaml('web', { round }));
    }
    await releases.ready('Applied');
    await releases.inline('{apiVersion: v1, kind: Secret, metadata: {name: own}}');
    await releases.ready('Applied');
    await releases.patch({ spec: { pin: { history: 4 } } });
    await releases.ready('Pinned');
    await releases.event('Warning', 'RenderDropped', 'raise the ResourceQuota');
  },
);

test('A second restore is noticed while the first one still lacks the object of a hook', async () => {
  await createChart(
    releases,
    `${configMapYaml('web')}\n---\n${hookObject('ConfigMap', 'rules', 'post-install,post-upgrade')}`,
  );
  await releases.ready('Applied');
  await kubectl('delete configmap rules');
  for (const interval of ['1h', '2h']) {
    await kubectl(
      'patch release app --subresource=status --type=merge -p {"status":{"arrival":{"state":"Checkpoint"}}}',
    );
    await releases.patch({ spec: { interval } });
    expect(readyMessage(await releases.ready('HooksNeeded'))).toContain('ConfigMap rules');
  }
});
