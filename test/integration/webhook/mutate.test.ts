import { beforeAll, expect, test } from 'vitest';
import { labelValue } from '../../../api/ownership.ts';
import { CONTROLLER_USER } from '../../../engine/admission/registration.ts';
import type { ApiObject } from '../../controlplane/apiAccess.ts';
import { configMapYaml, releasesPath } from '../../support/releases.ts';
import { release, useAdmission } from './fixture.ts';

const admission = useAdmission();
const BY = 'convoy.kumodo.io/sync-requested-by';
const SYNC = 'convoy.kumodo.io/sync';
const request = (id: string) => JSON.stringify({ id, force: false });

let asController: string;
let asAlice: string;
beforeAll(async () => {
  asController = await admission.cluster.kubeconfigFor(CONTROLLER_USER, ['system:masters']);
  asAlice = await admission.cluster.kubeconfigFor('alice', ['system:masters']);
});

function annotationsOf({ metadata }: ApiObject): Record<string, string> | undefined {
  return metadata['annotations'] as Record<string, string> | undefined;
}

async function get(path: string): Promise<ApiObject> {
  return await admission.api.must('GET', path);
}

function deployment(labels: Record<string, string>, annotations?: Record<string, string>): object {
  const metadata = { name: 'web', labels, ...(annotations === undefined ? {} : { annotations }) };
  const pod = { metadata: { labels: { app: 'web' } }, spec: { containers: [{ name: 'web', image: 'web' }] } };
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata,
    spec: { selector: { matchLabels: { app: 'web' } }, template: pod },
  };
}

/** Creates a Release with a syncWave mutation. */
async function releaseWith(
  waveStrategy: object,
  { name = 'shop', namespace = admission.namespace, target = {} } = {},
) {
  const spec = {
    source: { inline: configMapYaml('web') },
    suspend: true,
    mutations: [{ type: 'syncWave', target, waveStrategy }],
  };
  const { code, stderr } = await admission.kubectl(['create', '-n', namespace, '-f', '-'], {
    stdin: JSON.stringify(release(spec, { name })),
  });
  expect(code, stderr).toBe(0);
}

/** Recreates an object until it has a wave, because the webhook notices a new Release with a delay. */
async function waveOf(
  manifest: object,
  path: string,
  kubeconfig?: string,
): Promise<Record<string, string> | undefined> {
  let annotations: Record<string, string> | undefined;
  await expect
    .poll(async () => {
      await admission.kubectl(['delete', '-n', admission.namespace, '--ignore-not-found', '-f', '-'], {
        stdin: JSON.stringify(manifest),
      });
      expect((await admission.apply(manifest, ['--server-side'], kubeconfig)).code).toBe(0);
      annotations = annotationsOf(await get(path));
      return annotations?.['convoy.kumodo.io/sync-wave'];
    })
    .toBeDefined();
  return annotations;
}

const deployments = () => `/apis/apps/v1/namespaces/${admission.namespace}/deployments`;

test('a Deployment with the label of a Release gets the wave from the mutations of that Release', async () => {
  await releaseWith(
    { wave: 3, strategy: 'waitForHealthyWithTimeout', timeout: '1m' },
    { target: { kind: 'Deployment' } },
  );
  const labels = { 'convoy.kumodo.io/release': 'shop' };
  expect(await waveOf(deployment(labels), `${deployments()}/web`)).toMatchObject({
    'convoy.kumodo.io/sync-wave': '3',
    'convoy.kumodo.io/sync-strategy': 'waitForHealthyWithTimeout',
    'convoy.kumodo.io/sync-timeout': '1m',
  });

  // Update the Deployment with another wave and an unrelated annotation.
  const other = { 'convoy.kumodo.io/sync-wave': '9', 'example.com/note': 'kept' };
  expect(
    (await admission.apply(deployment(labels, other), ['--server-side', '--force-conflicts'])).code,
  ).toBe(0);
  expect(annotationsOf(await get(`${deployments()}/web`))).toMatchObject({
    'convoy.kumodo.io/sync-wave': '3',
    'example.com/note': 'kept',
  });
  const { metadata } = await get(`${deployments()}/web`);
  await admission.kubectl([
    'label',
    'deployment',
    'web',
    '-n',
    admission.namespace,
    'convoy.kumodo.io/release=shop',
  ]);
  expect((await get(`${deployments()}/web`)).metadata['generation']).toBe(metadata['generation']);

  const configMap = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'other', labels } };
  expect((await admission.apply(configMap, ['--server-side'])).code).toBe(0);
  const stored = await get(`/api/v1/namespaces/${admission.namespace}/configmaps/other`);
  expect(annotationsOf(stored)).toBeUndefined();
});

test('objects in other namespaces get a wave only from the ServiceAccount of the Release', async () => {
  const namespace = 'far-away';
  // Too long for a label.
  const name = `shop-${'a'.repeat(80)}`;
  await admission.api.must('POST', '/api/v1/namespaces', { metadata: { name: namespace } });
  await releaseWith({ wave: -2, strategy: 'waitForApplied' }, { name, namespace });
  const labels = {
    'convoy.kumodo.io/release': labelValue(name),
    'convoy.kumodo.io/release-namespace': namespace,
  };
  const identity = `system:serviceaccount:${namespace}:deployer`;
  const asRelease = await admission.cluster.kubeconfigFor(identity, ['system:masters']);
  const annotations = await waveOf(deployment(labels), `${deployments()}/web`, asRelease);
  expect(annotations).toMatchObject({ 'convoy.kumodo.io/sync-wave': '-2' });
  expect(annotations).not.toHaveProperty('convoy.kumodo.io/sync-timeout');

  const clusterScoped = {
    apiVersion: 'scheduling.k8s.io/v1',
    kind: 'PriorityClass',
    metadata: { name: 'far-away', labels },
    value: 1,
  };
  const path = '/apis/scheduling.k8s.io/v1/priorityclasses/far-away';
  expect(await waveOf(clusterScoped, path, asRelease)).toMatchObject({ 'convoy.kumodo.io/sync-wave': '-2' });

  const curious = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'curious', labels } };
  expect((await admission.apply(curious, ['--server-side'], asAlice)).code).toBe(0);
  const stored = await get(`/api/v1/namespaces/${admission.namespace}/configmaps/curious`);
  expect(annotationsOf(stored)).toBeUndefined();
});

test('objects that Convoy applies, objects in kube-system and objects of unknown Releases are not changed', async () => {
  await releaseWith({ wave: 4, strategy: 'waitForApplied' });
  const labels = { 'convoy.kumodo.io/release': 'shop' };
  await waveOf(deployment(labels), `${deployments()}/web`);

  const configMap = (name: string, release: string) => ({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: {
      name,
      labels: {
        'convoy.kumodo.io/release': release,
        'convoy.kumodo.io/release-namespace': admission.namespace,
      },
    },
  });
  const path = `/api/v1/namespaces/${admission.namespace}/configmaps`;
  await admission.apply(configMap('applied', 'shop'), ['--server-side', '--field-manager=convoy']);
  expect(annotationsOf(await get(`${path}/applied`))).toBeUndefined();
  await admission.apply(configMap('nobodys', 'nobody'), ['--server-side']);
  expect(annotationsOf(await get(`${path}/nobodys`))).toBeUndefined();
  await admission.api.must('POST', '/api/v1/namespaces/kube-system/configmaps', configMap('system', 'shop'));
  expect(annotationsOf(await get('/api/v1/namespaces/kube-system/configmaps/system'))).toBeUndefined();
});

test('the requester of a sync is the authenticated user, regardless of what the client writes', async () => {
  const path = `${releasesPath(admission.namespace)}/shop`;
  const manifest = (annotations: Record<string, string>) =>
    release({ source: { inline: configMapYaml('web') } }, { annotations });
  const requester = async () => annotationsOf(await get(path))?.[BY];

  // On creation without a sync request, a forged requester is removed.
  expect((await admission.apply(manifest({ [BY]: 'mallory' }))).code).toBe(0);
  expect(await requester()).toBeUndefined();

  // With a sync request, a forged requester is replaced, regardless of how the client writes it.
  const forged = (id: string) => ({ [SYNC]: request(id), [BY]: 'mallory' });
  await admission.apply(manifest(forged('1')), [], asAlice);
  expect(await requester()).toBe('alice');
  await admission.apply(manifest(forged('2')), ['--server-side', '--force-conflicts']);
  expect(await requester()).toBe('kubernetes-admin');
  const annotate = (...pairs: string[]) =>
    admission.kubectl(['annotate', 'release', 'shop', '-n', admission.namespace, '--overwrite', ...pairs], {
      kubeconfig: asAlice,
    });
  expect((await annotate(`${SYNC}=${request('3')}`)).code).toBe(0);
  expect(await requester()).toBe('alice');
  const patch = (type: string, body: unknown) =>
    admission.kubectl([
      'patch',
      'release',
      'shop',
      '-n',
      admission.namespace,
      `--type=${type}`,
      '-p',
      JSON.stringify(body),
    ]);
  const pointer = (name: string) => `/metadata/annotations/${name.replace('/', '~1')}`;
  await patch('json', [
    { op: 'replace', path: pointer(SYNC), value: request('4') },
    { op: 'replace', path: pointer(BY), value: 'mallory' },
  ]);
  expect(await requester()).toBe('kubernetes-admin');

  // A change of only the requester is reverted.
  expect((await annotate(`${BY}=mallory`)).code).toBe(0);
  expect(await requester()).toBe('kubernetes-admin');
  expect((await annotate(`${BY}-`)).code).toBe(0);
  expect(await requester()).toBe('kubernetes-admin');
  await patch('merge', { metadata: { annotations: { [BY]: 'mallory' } } });
  expect(await requester()).toBe('kubernetes-admin');

  // Only the controller can name another user, because it has authenticated that user itself.
  const relayed = { metadata: { annotations: { [SYNC]: request('5'), [BY]: 'bob' } } };
  await admission.kubectl(
    ['patch', 'release', 'shop', '-n', admission.namespace, '--type=merge', '-p', JSON.stringify(relayed)],
    { kubeconfig: asController },
  );
  expect(await requester()).toBe('bob');
  await annotate('example.com/other=1');
  expect(await requester()).toBe('bob');

  // The requester is removed together with the request.
  await annotate(`${SYNC}-`);
  expect(await requester()).toBeUndefined();
});

test('Server-side apply can remove the last entry of a map, and a null that kubectl apply drops is restored', async () => {
  const apply = (values: object, healthAssessment: object, ...flags: string[]) => {
    const spec = {
      source: { configMap: { name: 'chart' } },
      suspend: true,
      content: { type: 'helm', helm: { values } },
      healthAssessment,
    };
    return admission.kubectl(['apply', ...flags, '-n', admission.namespace, '-f', '-'], {
      stdin: JSON.stringify(release(spec, { name: 'shop' })),
    });
  };
  await apply({ a: 1 }, { stableFor: '1s' }, '--server-side');
  expect(await apply({}, {}, '--server-side')).toMatchObject({ code: 0, stderr: '' });
  const { spec } = await get(`${releasesPath(admission.namespace)}/shop`);
  expect(spec).toEqual(
    expect.objectContaining({ content: { type: 'helm', helm: { values: {} } }, healthAssessment: {} }),
  );
  expect(await apply({ limits: null }, {})).toMatchObject({ code: 0 });
  expect(await get(`${releasesPath(admission.namespace)}/shop`)).toMatchObject({
    spec: { content: { helm: { values: { limits: null } } } },
  });
});
