import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { API_VERSION } from '../../../api/group.ts';
import { CONTROLLER_USER } from '../../../engine/admission/registration.ts';
import { ControllerProcess } from '../../support/controllerProcess.ts';
import { configMapYaml, releasesPath, waitForReady } from '../../support/releases.ts';
import { release, useAdmission } from './fixture.ts';

const admission = useAdmission();
const FINE = { source: { inline: configMapYaml('web') } };
/** The API server accepts it, and the webhook does not. */
const BROKEN = { source: { inline: 'kind: [ConfigMap\n' } };
const REFUSED = 'admission webhook "validate.convoy.kumodo.io" denied the request';

let asController: string;
beforeAll(async () => {
  asController = await admission.cluster.kubeconfigFor(CONTROLLER_USER, ['system:masters']);
});

test('kubectl apply of an invalid Release shows the reason and what to do', async () => {
  const inline = `${configMapYaml('web')}---\n${configMapYaml('web')}`;
  const answer = await admission.apply(release({ source: { inline } }));
  expect(answer.code).toBe(1);
  expect(answer.stderr).toContain(REFUSED);
  expect(answer.stderr).toContain(
    `spec.source.inline:7: ConfigMap web in ${admission.namespace} is already defined at`,
  );
});

test('kubectl apply of a Release with a questionable annotation succeeds with a warning', async () => {
  const inline = configMapYaml(
    'web, annotations: {convoy.kumodo.io/sync-wave: first, convoy.kumodo.io/synk-wave: "1"}',
  );
  const answer = await admission.apply(release({ source: { inline } }));
  expect(answer.code).toBe(0);
  expect(answer.stdout).toContain('release.core.convoy.kumodo.io/shop created');
  expect(answer.stderr).toContain(
    `Warning: ConfigMap web in ${admission.namespace}: convoy.kumodo.io/sync-wave is "first": the default 0 is used`,
  );
  expect(answer.stderr).toContain('did you mean convoy.kumodo.io/sync-wave?');
});

test('a large source is reviewed in a worker thread, with the same messages', async () => {
  // Just above the size that the main process reads: the worker has eight seconds, also on a machine that does other work.
  const data = { text: 'x'.repeat(7_000) };
  const many = Array.from({ length: 10 }, (_, index) => configMapYaml(`web-${index}`, data)).join('---\n');
  expect(many.length).toBeGreaterThan(64 * 1024);
  expect((await admission.apply(release({ source: { inline: many } }), ['--server-side'])).code).toBe(0);
  const twice = `${many}---\n${configMapYaml('web-7')}`;
  const answer = await admission.apply(release({ source: { inline: twice } }), ['--server-side']);
  expect(answer.stderr).toContain(`ConfigMap web-7 in ${admission.namespace} is already defined at`);
});

test('an invalid sync request is rejected', async () => {
  await admission.apply(release(FINE));
  const answer = await admission.kubectl([
    'annotate',
    'release',
    'shop',
    '-n',
    admission.namespace,
    'convoy.kumodo.io/sync=now',
  ]);
  expect(answer.stderr).toContain('annotation convoy.kumodo.io/sync: it is not a JSON object');
});

test('requests of the controller are always allowed, as are changes that are not reviewed', async () => {
  const old = release(BROKEN);
  expect((await admission.apply(old)).stderr).toContain('spec.source.inline:');
  expect((await admission.apply(old, [], asController)).code).toBe(0);

  const inNamespace = ['release', 'shop', '-n', admission.namespace];
  expect((await admission.kubectl(['label', ...inNamespace, 'team=web'])).code).toBe(0);
  expect((await admission.kubectl(['annotate', ...inNamespace, 'example.com/note=old'])).code).toBe(0);
  const patch = (spec: object) => ['patch', ...inNamespace, '--type=merge', '-p', JSON.stringify({ spec })];
  expect((await admission.kubectl(patch({ suspend: true }))).stderr).toContain(REFUSED);
  expect((await admission.kubectl(patch(FINE))).code).toBe(0);
});

test('a finalizer can be removed from an invalid Release that is being deleted', async () => {
  const held = release(BROKEN, { finalizers: ['convoy.kumodo.io/finalizer'] });
  await admission.apply(held, [], asController);
  const path = releasesPath(admission.namespace);
  await admission.api.must('DELETE', `${path}/shop`);
  await admission.api.must('PATCH', `${path}/shop`, {
    metadata: { annotations: { 'convoy.kumodo.io/prune': 'x' } },
  });
  await admission.api.must('PATCH', `${path}/shop`, { metadata: { finalizers: null } });
  expect((await admission.api.request('GET', `${path}/shop`)).status).toBe(404);
});

test('a shared Cluster cannot be deleted while a listed team uses it', async () => {
  const { namespace, api } = admission;
  const path = `/apis/${API_VERSION}/namespaces/default/clusters`;
  const spec = { kubeconfig: { secretRef: { name: 'prod' } }, namespaces: [namespace] };
  await api.must('POST', path, {
    apiVersion: API_VERSION,
    kind: 'Cluster',
    metadata: { name: namespace },
    spec,
  });
  await admission.apply(release({ ...FINE, clusterRef: { name: namespace, namespace: 'default' } }));
  await expect
    .poll(async () => JSON.stringify((await api.request('DELETE', `${path}/${namespace}?dryRun=All`)).body))
    .toContain(`Releases in ${namespace}: delete them first`);
  await api.must('PATCH', `${path}/${namespace}`, { spec: { namespaces: [] } });
  await api.must('DELETE', `${path}/${namespace}`);
});

test('a Cluster cannot be deleted while Releases use it, and the message names them', async () => {
  const cluster = { apiVersion: API_VERSION, kind: 'Cluster', metadata: { name: 'prod' }, spec: {} };
  expect((await admission.apply(cluster)).code).toBe(0);
  const spec = { ...FINE, clusterRef: { name: 'prod' } };
  for (const name of ['shop', 'api']) await admission.apply(release(spec, { name }), [], asController);
  // Retry until the webhook has noticed the new Releases.
  await expect
    .poll(() =>
      admission.kubectl([
        'delete',
        'clusters.core.convoy.kumodo.io',
        'prod',
        '-n',
        admission.namespace,
        '--dry-run=server',
      ]),
    )
    .toMatchObject({ stderr: expect.stringContaining('Release api, shop: delete them first') as string });

  await admission.kubectl(['delete', 'release', 'shop', 'api', '-n', admission.namespace]);
  await expect
    .poll(() =>
      admission.kubectl(['delete', 'clusters.core.convoy.kumodo.io', 'prod', '-n', admission.namespace]),
    )
    .toMatchObject({ code: 0 });
});

test('with the webhook installed, a Release can be applied and deleted', async () => {
  const controller = await ControllerProcess.start(asController, ['--act-as-controller']);
  onTestFinished(() => controller.kill());
  const at = { namespace: admission.namespace, name: 'shop' };
  expect((await admission.apply(release(FINE))).code).toBe(0);
  await waitForReady(admission.api, at, 'Applied');
  const inNamespace = ['release', 'shop', '-n', admission.namespace];
  expect((await admission.kubectl(['delete', ...inNamespace])).code).toBe(0);
  expect(
    (await admission.api.request('GET', `/api/v1/namespaces/${at.namespace}/configmaps/web`)).status,
  ).toBe(404);
  expect(await controller.stop()).toBe(0);
});

test('a valid GlobalHealthRuleSet is accepted', async () => {
  const rules = {
    apiVersion: API_VERSION,
    kind: 'GlobalHealthRuleSet',
    metadata: { name: 'rules' },
    spec: { rules: [{ target: { group: '', kind: 'Pod' }, healthy: 'true' }] },
  };
  expect((await admission.apply(rules)).code).toBe(0);
});

test('an invalid health rule is rejected with the rule and the position of the error', async () => {
  const target = { group: 'sea.example', kind: 'Ship' };
  const wrong = [
    { target, healthy: "status.phase == 'Afloat'" },
    { target: { ...target, name: 'ark' }, degraded: "stats.phase == 'Sunk'" },
    {
      target: { ...target, name: 'hulk' },
      healthy: 'spec.a.all(a, a.all(b, b.all(c, c.all(d, d.all(e, true)))))',
    },
  ];
  const set = {
    apiVersion: API_VERSION,
    kind: 'GlobalHealthRuleSet',
    metadata: { name: 'ships' },
    spec: { rules: wrong },
  };
  const ofSet = await admission.apply(set);
  expect(ofSet.code).toBe(1);
  expect(ofSet.stderr).toContain(REFUSED);
  expect(ofSet.stderr).toContain(
    'spec.rules[1] (Ship ark of sea.example): degraded: column 1: unknown variable stats; did you mean status?',
  );
  expect(ofSet.stderr).toContain('spec.rules[2] (Ship hulk of sea.example): healthy: costs too much');

  const ofRelease = await admission.apply(release({ ...FINE, healthAssessment: { rules: wrong } }));
  expect(ofRelease.code).toBe(1);
  expect(ofRelease.stderr).toContain(
    'spec.healthAssessment.rules[1] (Ship ark of sea.example): degraded: column 1',
  );

  const right = wrong.slice(0, 1);
  expect((await admission.apply({ ...set, spec: { rules: right } })).code).toBe(0);
  expect((await admission.apply(release({ ...FINE, healthAssessment: { rules: right } }))).code).toBe(0);
});

test('a request that passes windows needs the verb bypass, and a team cannot list namespaces in a policy', async () => {
  const rbac = `/apis/rbac.authorization.k8s.io/v1/namespaces/${admission.namespace}`;
  const rules = [
    { apiGroups: ['core.convoy.kumodo.io'], resources: ['releases'], verbs: ['get', 'create', 'patch'] },
  ];
  await admission.api.must('POST', `${rbac}/roles`, { metadata: { name: 'edit' }, rules });
  const binding = { roleRef: { kind: 'Role', name: 'edit' }, subjects: [{ kind: 'User', name: 'bob' }] };
  await admission.api.must('POST', `${rbac}/rolebindings`, { metadata: { name: 'edit' }, ...binding });
  const asBob = await admission.cluster.kubeconfigFor('bob');
  await expect.poll(async () => (await admission.apply(release(FINE), [], asBob)).code).toBe(0);

  const annotations = { 'convoy.kumodo.io/sync': JSON.stringify({ id: '1', bypass: 'INC-7' }) };
  const bypassing = release(FINE, { name: 'shop', annotations });
  expect((await admission.apply(bypassing, [], asBob)).stderr).toContain('grant the verb bypass');
  expect(await admission.apply(bypassing)).toMatchObject({ code: 0 });
  expect(
    await admission.apply({ ...bypassing, spec: { ...FINE, interval: '1m' } }, [], asBob),
    'a later edit',
  ).toMatchObject({ code: 0 });

  const policy = {
    apiVersion: API_VERSION,
    kind: 'ReleasePolicy',
    metadata: { name: 'all' },
    spec: { namespaces: ['*'] },
  };
  expect((await admission.apply(policy)).stderr).toContain(
    'only a ReleasePolicy in convoy-system can list namespaces',
  );
});
