import { expect, onTestFinished, test } from 'vitest';
import type { Release, ReleaseSpec } from '../../../../api/release.ts';
import { CHART, createChart, hookJob, ROUND, setRound } from '../../../sources/chart.ts';
import { tarGzOf } from '../../../support/archive.ts';
import { crdOf } from '../../../support/crd.ts';
import { readyMessage } from '../../../support/releases.ts';
import { LONG_ONLY } from '../../../support/size.ts';
import { useReleases } from '../fixture.ts';
import { hook } from '../hookObjects.ts';

// What the comparison with helm in likeHelm.test.ts does not draw.

const releases = useReleases();

const create = (objects: string[], spec: Partial<ReleaseSpec> = {}) =>
  createChart(releases, objects.join('---\n'), spec);
const kubectl = (line: string) => releases.cluster.kubectl(...line.split(' '), '-n', releases.namespace);
const jobUid = async (name: string) => (await releases.find(`jobs/${name}`, '/apis/batch/v1'))?.metadata.uid;
const setHelm = (helm: object) => releases.patch({ spec: { content: { helm } } });
const says = (text: string) => (release: Release) => readyMessage(release).includes(text);

/** A Job that runs until its pod is healed. */
const slowJob = (name: string, phases: string) =>
  hookJob(name, phases, { failsIn: 2 }).replace('test-fail: exit', 'test-fail: image-pull');

function web({ unreadyIn = -1, label = 'web' } = {}): string {
  const fate = `{{ if eq (int .Values.round) ${unreadyIn} }}convoy.kumodo.io/test-fail: unready{{ end }}`;
  const template = `{metadata: {labels: {app: "${label}"}, annotations: { ${fate} }}, spec: {containers: [{name: a, image: a}]}}`;
  return `apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}\nspec: {selector: {matchLabels: {app: "${label}"}}, template: ${template}}\n`;
}

test('Two Releases share a CRD, which gains fields and loses none', LONG_ONLY, async () => {
  const group = `${releases.namespace}.example`;
  const path = `/apis/apiextensions.k8s.io/v1/customresourcedefinitions/orders.${group}`;
  onTestFinished(() => releases.cluster.api.must('DELETE', path).then(() => undefined));
  for (const [name, fields] of Object.entries({
    first: 'a: {type: string}',
    second: 'b: {type: string}',
    third: '',
  })) {
    const crd = (CHART['shop/crds/crd.yaml'] ?? '')
      .replaceAll('shop.example', group)
      .replace('x-kubernetes-preserve-unknown-fields: true', `properties: {${fields}}`);
    const chart = tarGzOf([
      { path: 'shop/Chart.yaml', content: 'apiVersion: v2\nname: shop\nversion: 1.0.0\n' },
      { path: 'shop/crds/a.yaml', content: crd },
      { path: 'shop/crds/b.yaml', content: crd },
    ]);
    await releases.createConfigMap(name, { binaryData: { 'chart.tgz': chart.toString('base64') } });
    await releases.create(
      { source: { configMap: { name } }, content: { type: 'helm' }, healthAssessment: {} },
      { name },
    );
    await releases.ready('Applied', name);
  }
  await releases.sync('again', 'first');
  await releases.deleteAndWait('second');
  const live = await releases.findAt(path);
  expect(Object.values(live?.metadata['labels'] as object)).toContain('first');
  expect(live).toMatchObject({
    spec: { versions: [{ schema: { openAPIV3Schema: { properties: { a: {}, b: {} } } } }] },
  });
});

test(
  'A pin serves the version of its own CRD again that a later chart has switched off',
  LONG_ONLY,
  async () => {
    const group = `${releases.namespace}.example`;
    const path = `/apis/apiextensions.k8s.io/v1/customresourcedefinitions/orders.${group}`;
    onTestFinished(() => releases.cluster.api.must('DELETE', path).then(() => undefined));
    const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } };
    const chartOf = (latest: string, ...earlier: string[]) => {
      const versions = [...earlier, latest].map((name) => ({
        name,
        schema,
        served: name === latest,
        storage: name === latest,
      }));
      const crd = {
        apiVersion: 'apiextensions.k8s.io/v1',
        kind: 'CustomResourceDefinition',
        metadata: { name: `orders.${group}` },
        spec: { group, names: { kind: 'Order', plural: 'orders' }, scope: 'Namespaced', versions },
      };
      const order = {
        apiVersion: `${group}/${latest}`,
        kind: 'Order',
        metadata: { name: 'a' },
        spec: { of: latest },
      };
      const chart = tarGzOf([
        { path: 'shop/Chart.yaml', content: 'apiVersion: v2\nname: shop\nversion: 1.0.0\n' },
        { path: 'shop/crds/a.yaml', content: JSON.stringify(crd) },
        { path: 'shop/templates/a.yaml', content: JSON.stringify(order) },
      ]);
      return { binaryData: { 'chart.tgz': chart.toString('base64') } };
    };
    await releases.createConfigMap('first', chartOf('v1'));
    await releases.createConfigMap('second', chartOf('v2', 'v1'));
    await releases.create({ source: { configMap: { name: 'first' } }, content: { type: 'helm' } });
    await releases.ready('Applied');
    await releases.patch({ spec: { source: { configMap: { name: 'second' } } } });
    await releases.ready('Applied');

    await releases.patch({ spec: { pin: { history: 1 } } });

    await releases.ready('Pinned');
    expect((await releases.find('orders/a', `/apis/${group}/v2`))?.['spec']).toEqual({ of: 'v1' });
  },
);

test('What a hook writes into an empty value stays, until the chart has a value', async () => {
  await create([
    'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: web}\n' +
      'data: {round: "{{ .Values.round }}", token: "{{ if eq (int .Values.round) 3 }}given{{ end }}"}\n',
  ]);
  await releases.ready('Applied');
  await releases.patchConfigMap('web', { data: { token: 'made' } });
  for (const [round, token] of [
    [2, 'made'],
    [3, 'given'],
  ]) {
    await setRound(releases, round);
    await releases.ready('Applied');
    expect(await releases.dataOf('web')).toEqual({ round: String(round), token });
  }
});

test('The next version waits for a running migration, and the advice to stop it works', async () => {
  await create([ROUND, slowJob('migrate', 'pre-upgrade')]);
  await releases.ready('Applied');
  await setRound(releases, 2);
  const { status } = await releases.until((release) => release.status?.hooks?.[0]?.uid !== undefined);
  await setRound(releases, 3);
  const waiting = await releases.until(says('a hook of the previous sync'));
  expect(await jobUid('migrate')).toBe(status?.hooks?.[0]?.uid);
  await releases.cluster.kubectl(
    ...(/to stop it: kubectl (.*)/.exec(readyMessage(waiting))?.[1] ?? '').split(' '),
  );
  await releases.ready('Applied');
  expect(await releases.dataOf('web')).toEqual({ round: '3' });
});

test.each([
  ['a new field', '{}'],
  ['a new choice', '{"color": {"type": "string", "enum": ["blue"]}}'],
])('A hook may update the CRD of an instance with %s', LONG_ONLY, async (_, fields) => {
  const { api } = releases.cluster;
  const group = `${releases.namespace}.example`;
  const crds = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
  const crd = (properties: unknown) =>
    crdOf({
      group,
      kind: 'Thing',
      schema: { type: 'object', properties: { spec: { type: 'object', properties } } },
    });
  await api.must('POST', crds, crd({ size: { type: 'integer' }, ...(JSON.parse(fields) as object) }));
  onTestFinished(() => api.must('DELETE', `${crds}/things.${group}`).then(() => undefined));
  const spec = '{size: 1, {{ if .Release.IsUpgrade }}color: red{{ end }} }';
  await create([
    `apiVersion: ${group}/v1\nkind: Thing\nmetadata: {name: a}\nspec: ${spec}\n`,
    slowJob('crds', 'pre-upgrade'),
  ]);
  await releases.ready('Applied');
  await setRound(releases, 2);
  await releases.ready('WaitingForHook');
  await api.must(
    'PATCH',
    `${crds}/things.${group}`,
    crd({ size: { type: 'integer' }, color: { type: 'string' } }),
  );
  await releases.healPod();
  await releases.ready('Applied');
  expect((await releases.find('things/a', `/apis/${group}/v1`))?.['spec']).toEqual({ size: 1, color: 'red' });
});

test('A parent can remove the last value of a Release, at any depth', async () => {
  const child = (values: object) =>
    JSON.stringify({
      ...{ apiVersion: 'core.convoy.kumodo.io/v1alpha1', kind: 'Release', metadata: { name: 'child' } },
      spec: {
        suspend: true,
        source: { configMap: { name: 'source' } },
        content: { type: 'helm', helm: { values } },
      },
    });
  await releases.create({ source: { inline: child({ a: { b: 1 } }) } });
  await releases.applied();
  for (const values of [{ a: {} }, { a: null }, {}]) {
    await releases.inline(child(values));
    await releases.applied();
    expect((await releases.get('child')).spec.content?.helm?.values).toEqual(values);
  }
});

test('A hook may delete an object whose immutable field changes', LONG_ONLY, async () => {
  await create([web({ label: 'web-{{ .Values.round }}' }), slowJob('make-room', 'pre-upgrade')]);
  await releases.ready('Applied');
  await setRound(releases, 2);
  await releases.ready('WaitingForHook');
  await kubectl('delete deployment web');
  await kubectl('wait --for=create pod -l job-name=make-room');
  await kubectl('annotate pod -l job-name=make-room convoy.kumodo.io/test-fail-');
  await releases.ready('Applied');
  await setRound(releases, 3);
  expect(readyMessage(await releases.ready('DryRunFailed'))).toContain('immutable');
});

test(
  'A post-install hook that has waited in vain runs with the corrected values, and only then',
  LONG_ONLY,
  async () => {
    await create([ROUND, web({ unreadyIn: 1 }), hookJob('seed', 'post-install')], { healthAssessment: {} });
    await releases.until(says('postSync hook seed waits until all objects are healthy'));
    await setRound(releases, 2);
    await releases.ready('Applied');
    const first = await jobUid('seed');
    expect(first).toBeDefined();
    await setRound(releases, 3);
    await releases.ready('Applied');
    expect(await jobUid('seed')).toBe(first);
  },
);

test('The setting that Ready names lets a hook run before its pods are ready', LONG_ONLY, async () => {
  await create([web({ unreadyIn: 1 }), hookJob('migrate', 'post-install')], { healthAssessment: {} });
  await releases.until(says('set spec.content.helm.postHooksAfter: Applied'));
  await setHelm({ postHooksAfter: 'Applied' });
  await releases.until(({ status }) => status?.hooks?.[0]?.state === 'Succeeded');
  expect(await jobUid('migrate')).toBeDefined();
});

test(
  'A failed rollback hook stops the rollback, until the Release goes on without it',
  LONG_ONLY,
  async () => {
    await create(
      [
        ROUND,
        hookJob('check', 'post-upgrade', { failsIn: 2 }),
        hookJob('undo', 'pre-rollback', { failsIn: 1 }),
      ],
      { healthAssessment: { deadline: '1h' }, failurePolicy: { rollback: 'OnReleaseFailure' } },
    );
    await releases.ready('Applied');
    await setRound(releases, 2);
    await releases.until(says('set spec.content.helm.rollbackHooks: false'));
    expect(await releases.dataOf('web')).toEqual({ round: '2' });
    await setHelm({ rollbackHooks: false });
    await releases.ready('RolledBack');
    expect(await releases.dataOf('web')).toEqual({ round: '1' });
  },
);

test('The rollback of a stranded version runs its hooks', LONG_ONLY, async () => {
  const broken = '{{ if eq (int .Values.round) 3 }}{{ fail "typo" }}{{ end }}\n';
  await create([ROUND, web({ unreadyIn: 2 }), hookJob('undo', 'pre-rollback'), broken], {
    healthAssessment: { deadline: '1h' },
    failurePolicy: { rollback: 'OnReleaseFailure' },
  });
  await releases.ready('Applied');
  await setRound(releases, 2);
  await releases.until(({ status }) => status?.history?.length === 2);
  await setRound(releases, 3);
  await releases.patch({ spec: { healthAssessment: { deadline: '1ms' } } });
  await releases.until(({ status }) => status?.stranded?.state === 'RolledBack');
  expect(await releases.dataOf('web')).toEqual({ round: '1' });
  expect(await jobUid('undo')).toBeDefined();
});

test('Its rollback hooks wait for a migration of the next version', LONG_ONLY, async () => {
  await create([ROUND, web({ unreadyIn: 2 }), hookJob('undo', 'pre-rollback')], {
    healthAssessment: { deadline: '1h' },
    failurePolicy: { rollback: 'OnReleaseFailure' },
  });
  await releases.ready('Applied');
  await setRound(releases, 2);
  await releases.until(({ status }) => status?.history?.length === 2);
  const lifecycleHooks = { preSync: [hook('migrate', { delay: '1h' }, { timeout: '1s' })] };
  await releases.patch({ spec: { content: { helm: { values: { round: 3 } } }, lifecycleHooks } });
  await releases.ready('HookFailed');
  await releases.patch({ spec: { healthAssessment: { deadline: '1ms' } } });
  await releases.until(says('hooks start when the migration'));
  expect(await jobUid('undo')).toBeUndefined();
  await releases.cluster.kubectl('delete', 'jobs', '--all', '-n', releases.namespace);
  await releases.until(({ status }) => status?.stranded?.state === 'RolledBack');
  expect(await jobUid('undo')).toBeDefined();
});

test('A chart may have nothing but a hook', LONG_ONLY, async () => {
  await create([hookJob('migrate', 'post-install')], { healthAssessment: {} });
  await releases.ready('Applied');
  expect(await jobUid('migrate')).toBeDefined();
});

test('An object that a value switches off is named if it is not pruned', LONG_ONLY, async () => {
  await create([ROUND.replace('name: web', 'name: "web-{{ .Values.round }}"')]);
  await releases.ready('Applied');
  await setRound(releases, 2);
  await releases.untilPruneWaits('ConfigMap web-1');
  expect(await releases.dataOf('web-1')).toEqual({ round: '1' });
});

test('During a revert, the status never shows the failure of the other version as current', async () => {
  await create([ROUND, hookJob('migrate', 'pre-upgrade', { failsIn: 3 })]);
  for (const [round, reason] of [
    [1, 'Applied'],
    [2, 'Applied'],
    [3, 'HookFailed'],
  ] as const) {
    await setRound(releases, round);
    await releases.ready(reason);
  }
  const { generation = 0 } = (await releases.get()).metadata;
  const first = releases.until(({ status }) => status?.observedGeneration === generation + 1);
  await setRound(releases, 2);
  expect(readyMessage(await first)).not.toContain('failed (');
  await releases.ready('Applied');
});

test('A takeover keeps the empty values that Helm has applied, and what a hook has filled in with kubectl', async () => {
  const path = `/api/v1/namespaces/${releases.namespace}/configmaps`;
  const data = { token: '', empty: '', old: 'a' };
  await releases.cluster.api.must('POST', `${path}?fieldManager=helm`, { metadata: { name: 'web' }, data });
  await releases.cluster.api.must('PATCH', `${path}/web?fieldManager=kubectl-client-side-apply`, {
    data: { token: 'made' },
  });
  await create([ROUND.replace('{round:', '{token: "", empty: "", old: "", round:')]);
  for (const round of [1, 2]) {
    await setRound(releases, round);
    await releases.ready('Applied');
    expect(await releases.dataOf('web')).toEqual({ token: 'made', empty: '', old: '', round: String(round) });
  }
});
