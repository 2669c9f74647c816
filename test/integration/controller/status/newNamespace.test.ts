// What the drawn losses do not draw: failed hooks, copies, and records that come too late.
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import type { KubeObject } from '../../../../api/object.ts';
import type { ReleaseSpec } from '../../../../api/release.ts';
import { waitsForHealth } from '../../../../engine/hooks/sync.ts';
import { createNamespace } from '../../../controlplane/fixture.ts';
import { orphan } from '../../../helm/losses.ts';
import { createChart, hookJob, hookObject, setRound } from '../../../sources/chart.ts';
import { type Backup, backUpNamespace, restore } from '../../../support/backup.ts';
import { commandsIn, readPage } from '../../../support/pages.ts';
import { readyMessage } from '../../../support/releases.ts';
import { LONG_ONLY } from '../../../support/size.ts';
import { useConvoy } from '../../plugin/plugin.ts';
import { condition, Releases, resultOfSync, useReleases } from '../fixture.ts';
import { claimOf } from '../../../support/wavedObjects.ts';

const releases = useReleases();
const { cluster } = releases;
const kubectl = (line: string, namespace = releases.namespace) =>
  cluster.kubectl(...line.split(' '), '-n', namespace);
const valueOf = async (key: string) => atob(await kubectl(`get secret db -o jsonpath={.data.${key}}`));
const backUp = () => backUpNamespace(cluster.api, releases.namespace);

const SECRET = `{{ $old := lookup "v1" "Secret" .Release.Namespace "db" }}
apiVersion: v1
kind: Secret
metadata: {name: db, namespace: {{ .Release.Namespace }} }
data: {password: {{ dig "data" "password" (randAlpha 16 | b64enc) $old }}, round: {{ print .Values.round | b64enc }} }
`;
const WEB = `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: a, image: a}]}}}
`;
const FAILING = `apiVersion: batch/v1
kind: Job
metadata: {name: migrate, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}
spec:
  backoffLimit: 0
  template:
    metadata: {annotations: { {{ if eq (print .Values.round) "2" }}convoy.kumodo.io/test-fail: exit{{ end }} }}
    spec: {restartPolicy: Never, containers: [{name: a, image: a}]}
`;
const chartOf = (...templates: string[]) => templates.join('---\n');

async function loseNamespace() {
  await cluster.kubectl('delete', 'namespace', releases.namespace);
  await cluster.kubectl('create', 'namespace', releases.namespace);
}

function changed(backup: Backup, change: (object: KubeObject) => KubeObject | never[]): Backup {
  return backup.map(({ plural, objects }) => ({ plural, objects: objects.flatMap(change) }));
}

const without = (backup: Backup, ...names: string[]) =>
  changed(backup, (one) => (names.includes(one.metadata.name) ? [] : one));

async function pin(history: number) {
  await releases.patch({ spec: { pin: { history } } });
  await releases.ready('Pinned');
}

test('Going back keeps a rotated password that Convoy has applied, and takes back what a version has changed', async () => {
  await releases.createSecret('db', { password: 'before-the-takeover', round: '0' });
  await kubectl('annotate secret db convoy.kumodo.io/adoption-policy=Always');
  await createChart(releases, SECRET);
  await releases.ready('Applied');
  await setRound(releases, 2);
  await releases.ready('Applied');
  await kubectl('patch secret db -p {"stringData":{"password":"rotated"}}');
  await releases.until(({ status }) => status?.history?.[0]?.number === 3);
  const preview = await useConvoy(cluster)(['release', 'diff', 'app', '--to', '1', '-n', releases.namespace]);
  expect(preview.stdout).toMatch(/round.*\(would change\)|^\+.*round/m);
  expect(preview.stdout).not.toMatch(/^[+-].*password/m);
  for (const version of [1, 0]) {
    await pin(version);
    expect([await valueOf('password'), await valueOf('round')]).toEqual(['rotated', String(version)]);
  }
});

test('Lifecycle hooks are skipped at a takeover from another tool, but not over the objects of a lost Release', async () => {
  const job = { template: { spec: { restartPolicy: 'Never', containers: [{ name: 'a', image: 'a' }] } } };
  const spec: ReleaseSpec = {
    source: { inline: WEB },
    syncPolicy: { deletionPolicy: 'Orphan' },
    lifecycleHooks: { preSync: [{ name: 'migrate', job }] },
  };
  await cluster.api.must('POST', `/apis/apps/v1/namespaces/${releases.namespace}/deployments`, parse(WEB));
  await releases.create(spec);
  expect((await releases.ready('Applied')).status?.hooks).toMatchObject([{ state: 'Skipped' }]);
  await releases.deleteAndWait();
  await releases.create(spec);
  expect((await releases.ready('Applied')).status?.hooks).toMatchObject([{ state: 'Succeeded' }]);
});

test('Lifecycle hooks are skipped at the takeover of a chart without hooks or random values', async () => {
  const job = { template: { spec: { restartPolicy: 'Never', containers: [{ name: 'a', image: 'a' }] } } };
  await cluster.api.must('POST', `/apis/apps/v1/namespaces/${releases.namespace}/deployments`, parse(WEB));
  await createChart(releases, WEB, { lifecycleHooks: { preSync: [{ name: 'migrate', job }] } });
  expect((await releases.ready('Applied')).status?.hooks).toMatchObject([{ state: 'Skipped' }]);
});

test('A lost Release whose post-install hook has failed runs that hook again', LONG_ONLY, async () => {
  const seed = FAILING.replace('pre-install,pre-upgrade', 'post-install').replace('"2"', '"1"');
  await createChart(releases, chartOf(SECRET, WEB, seed));
  const { spec } = await releases.ready('HookFailed');
  await orphan(releases, 'app');
  await releases.create(spec);
  await releases.ready('HookFailed');
  await releases.event('Normal', 'InstallOrUpgrade', 'upgraded, since its Deployment web exists');
  await setRound(releases, 2);
  expect((await releases.ready('Applied')).status?.hooks).toMatchObject([{ state: 'Succeeded' }]);
});

test('The steps of the manual restore into the same namespace', async () => {
  const labelled = (text: string) =>
    text.replace('metadata: {name', 'metadata: {labels: {app.kubernetes.io/name: shop}, name');
  await createChart(
    releases,
    chartOf(
      labelled(SECRET),
      labelled(WEB),
      hookJob('seed', 'post-install'),
      hookJob('migrate', 'pre-upgrade'),
    ),
  );
  await releases.ready('Applied');
  const [password, backup] = [await valueOf('password'), await backUp()];
  await kubectl('patch secret db -p {"stringData":{"password":"rotated"}}');
  await releases.until(({ status }) => status?.history?.[0]?.number === 2);
  await setRound(releases, 2);
  await releases.ready('Applied');
  await kubectl('delete jobs --all');

  const [section = ''] =
    readPage('docs/operation/backup.md').split('## Restore into the same namespace')[1]?.split('\n## ') ?? [];
  const lines = commandsIn(section).flatMap(({ text }) => text.trim().split(/\n\s*/));
  expect(lines).toHaveLength(4);
  for (const line of lines) {
    const words = line.split(' ');
    if (line.startsWith('velero '))
      await restore(
        cluster,
        changed(backup, (one) =>
          line.includes(`name=${one.metadata.labels?.['app.kubernetes.io/name']} `) ? one : [],
        ),
      );
    else if (line.includes(' suspend ')) await releases.suspend();
    else if (line.includes(' resume ')) await releases.patch({ spec: { suspend: null } });
    else await kubectl(words.slice(3).join(' '));
  }
  await releases.event('Warning', 'TargetReplaced', 'upgrades it, with its hooks');
  await releases.ready('Applied');
  expect([await valueOf('password'), await valueOf('round')]).toEqual([password, '2']);
  expect(await kubectl('get jobs -o name')).toBe('job.batch/migrate\n');
});

test(
  'A chart that refuses an upgrade without its password returns if only its claim is restored',
  LONG_ONLY,
  async () => {
    const guard =
      '{{ if and .Release.IsUpgrade (not $old) }}{{ fail "give the current password" }}{{ end }}\n';
    const claim =
      '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}\n';
    const targetNamespace = await createNamespace(cluster.api);
    await createChart(releases, chartOf(SECRET + guard, WEB, claim), { targetNamespace });
    await releases.applied();
    const password = () => kubectl('get secret db -o jsonpath={.data.password}', targetNamespace);
    const [before, backup] = [await password(), await backUpNamespace(cluster.api, targetNamespace)];
    await releases.suspend();
    await cluster.kubectl('delete', 'namespace', targetNamespace);
    await cluster.kubectl('create', 'namespace', targetNamespace);
    await restore(cluster, without(backup, 'db', 'web'));
    await releases.patch({ spec: { suspend: null } });
    await releases.applied();
    expect(await password()).toBe(before);
  },
);

test('A forced sync goes on without an upgrade hook that fails while workloads are missing', async () => {
  await releases.createSecret('db', { password: 'restored', round: '1' });
  await kubectl('label secret db convoy.kumodo.io/release=app');
  await createChart(releases, chartOf(SECRET, WEB, FAILING.replace('"2"', '"1"')));
  expect(readyMessage(await releases.ready('HookFailed'))).toContain('To go on without it');
  expect(await kubectl('get jobs,pods -l velero.io/exclude-from-backup=true -o name')).toMatch(/job.*\npod/);
  const { status } = await releases.requestSyncAndWait('on', { force: true });
  expect(status?.hooks).toMatchObject([{ name: 'migrate', state: 'Skipped' }]);
  expect(await kubectl('get deployments -o name')).toContain('web');
  expect(await valueOf('password')).toBe('restored');
});

test.for([
  ['all parts', []],
  ['no part', ['db', 'web']],
] as const)(
  'A hook that had failed before the backup waits for a sync request, with %s',
  LONG_ONLY,
  async ([, lost]) => {
    await createChart(releases, chartOf(SECRET, WEB, FAILING));
    await releases.ready('Applied');
    await setRound(releases, 2);
    await releases.ready('HookFailed');
    const backup = await backUp();
    await loseNamespace();
    await restore(cluster, without(backup, ...lost));
    await releases.ready('HookFailed');
    expect(await kubectl('get jobs -o name')).toBe('');
    await releases.requestSyncAndWait('again');
    expect(await kubectl('get jobs -o name')).toContain('migrate');
  },
);

test('A newer source can be forced after a restore without workloads', LONG_ONLY, async () => {
  await createChart(releases, chartOf(SECRET, WEB, FAILING));
  await releases.ready('Applied');
  await releases.patch({ spec: { suspend: true } });
  await setRound(releases, 2);
  const backup = await backUp();
  await loseNamespace();
  await restore(cluster, without(backup, 'web'));
  await releases.patch({ spec: { suspend: null } });
  expect(readyMessage(await releases.ready('HookFailed'))).toContain('To go on without it');
  await releases.requestSyncAndWait('on', { force: true });
  expect(await kubectl('get deployments -o name')).toContain('web');
});

test('A restored Release whose data is elsewhere runs no hook', LONG_ONLY, async () => {
  await createChart(releases, chartOf(WEB, hookJob('seed', 'pre-install')));
  await releases.ready('Applied');
  const backup = await backUp();
  await loseNamespace();
  await restore(cluster, without(backup, 'web'));
  await releases.ready('Applied');
  expect(await kubectl('get jobs,deployments -o name')).toBe('deployment.apps/web\n');
});

test('A pinned copy in another namespace stops', LONG_ONLY, async () => {
  await createChart(releases, SECRET);
  await releases.ready('Applied');
  await pin(1);
  const namespace = await createNamespace(cluster.api);
  await restore(
    cluster,
    changed(await backUp(), (one) => ({ ...one, metadata: { ...one.metadata, namespace } })),
  );
  const copy = new Releases(cluster, () => namespace);
  expect(readyMessage(await copy.ready('RenderFailed'))).toContain(
    `a copy of the one in ${releases.namespace}`,
  );
  await copy.patch({ spec: { pin: null } });
  await copy.ready('Applied');
  await releases.ready('Pinned');
});

test('A checkpoint that comes too late is used by the steps that its warning names', LONG_ONLY, async () => {
  const chart = chartOf(SECRET, WEB, hookJob('seed', 'pre-install'));
  await createChart(releases, chart);
  await releases.ready('Applied');
  await setRound(releases, 2);
  const { spec } = await releases.ready('Applied');
  await pin(1);
  const [password, backup] = [await valueOf('password'), await backUp()];
  await loseNamespace();
  await createChart(releases, chart);
  await releases.ready('Applied');
  await restore(cluster, backup);
  await releases.event('Warning', 'RestoreIgnored', 'To use it');

  await releases.suspend();
  await kubectl('delete secret/db job/seed');
  await releases.patch({ spec: { syncPolicy: { deletionPolicy: 'Orphan' } } });
  await releases.deleteAndWait();
  await releases.create(spec);
  await releases.ready('Pinned');
  expect(await valueOf('password')).toBe(password);
  expect(await kubectl('get jobs -o name')).toBe('');
});

const RULES = hookObject('ConfigMap', 'rules', 'post-install');
const webhookOf = () => `apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: ${releases.namespace}}
webhooks: [{name: a.example.com, sideEffects: None, admissionReviewVersions: [v1], rules: [], clientConfig: {service: {namespace: a, name: a}}}]
`;

test('After a restore that lacks what hooks had made, the Release is not ready until a sync request has run them', async () => {
  const hooks = [RULES, hookJob('seed', 'post-install'), hookJob('patch', 'post-install,post-upgrade')];
  await createChart(releases, chartOf(WEB, SECRET, webhookOf(), ...hooks));
  await releases.ready('Applied');
  const [backup, password] = [await backUp(), await valueOf('password')];
  await loseNamespace();
  await kubectl(`delete validatingwebhookconfiguration ${releases.namespace} --ignore-not-found`);
  await restore(cluster, without(backup, 'rules'));
  const message = readyMessage(await releases.ready('HooksNeeded'));
  expect(message).toMatch(
    /ConfigMap rules .* is missing.*\n.*Configuration .* is new.*\n.*release sync app -n/,
  );
  expect(await kubectl('get jobs -o name')).toBe('');
  await releases.sync();
  expect((await releases.ready('Applied')).status?.afterRestore).toBeUndefined();
  expect((await kubectl('get jobs -o name')).trim()).toBe('job.batch/patch');
  expect([await releases.find('configmaps/rules'), await valueOf('password')]).toEqual([
    expect.anything(),
    password,
  ]);
});

test(
  'After a restore, a second sync request does not drop the hook that waits for health',
  LONG_ONLY,
  async () => {
    const content = { type: 'helm', helm: { postHooksAfter: 'Healthy' } } as const;
    await createChart(releases, chartOf(WEB, SECRET, RULES), { content });
    await releases.ready('Applied');
    const backup = await backUp();
    await loseNamespace();
    await restore(cluster, without(backup, 'rules'));
    await releases.ready('HooksNeeded');
    await kubectl(
      'patch deployment web -p {"spec":{"template":{"metadata":{"annotations":{"convoy.kumodo.io/test-fail":"unready"}}}}}',
    );
    await releases.until((release) => condition(release, 'Healthy')?.status !== 'True');
    await releases.requestSync('first');
    const waiting = await releases.until(({ status }) => status?.hooks?.some(waitsForHealth) === true);
    await releases.requestSync('second');
    await releases.until(
      (release) =>
        resultOfSync(release, 'second') !== undefined || release.status?.hookSync?.request === 'second',
    );
    await kubectl('patch deployment web -p {"spec":{"template":{"metadata":{"annotations":null}}}}');
    expect((await releases.ready('Applied')).status?.afterRestore).toBeUndefined();
    expect(await releases.find('configmaps/rules')).toBeDefined();
    expect(readyMessage(waiting)).toContain('waits until all objects are healthy');
  },
);

test('After a restore, an object is missed that only the install has made', LONG_ONLY, async () => {
  await createChart(releases, chartOf(WEB, SECRET, RULES));
  await releases.ready('Applied');
  await setRound(releases, 2);
  await releases.ready('Applied');
  const backup = await backUp();
  await loseNamespace();
  await restore(cluster, without(backup, 'rules'));
  expect(readyMessage(await releases.ready('HooksNeeded'))).toContain(
    'only the install has made ConfigMap rules',
  );
  await releases.createConfigMap('rules', {});
  await releases.ready('Applied');
});

test('A new Release installs over a claim that was made by hand in a rebuilt target', LONG_ONLY, async () => {
  const claim = claimOf('data');
  const targetNamespace = await createNamespace(cluster.api);
  const chart = chartOf(WEB, SECRET, `${JSON.stringify(claim)}\n`, hookJob('seed', 'post-install'));
  await createChart(releases, chart, { targetNamespace });
  const { spec } = await releases.ready('Applied');
  await releases.suspend();
  await cluster.kubectl('delete', 'namespace', targetNamespace);
  await cluster.kubectl('create', 'namespace', targetNamespace);
  await cluster.api.must('POST', `/api/v1/namespaces/${targetNamespace}/persistentvolumeclaims`, claim);
  await releases.patch({ spec: { suspend: null } });
  await releases.ready('Applied');
  expect(await kubectl('get jobs -o name', targetNamespace)).toBe('');
  await releases.deleteAndWait();
  await releases.create(spec);
  await releases.ready('Applied');
  expect(await kubectl('get jobs -o name', targetNamespace)).toBe('job.batch/seed\n');
});
