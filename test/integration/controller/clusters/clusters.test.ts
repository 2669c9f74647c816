import { readFile } from 'node:fs/promises';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { FINALIZER } from '../../../../api/annotations.ts';
import type { Cluster } from '../../../../api/cluster.ts';
import { API_VERSION } from '../../../../api/group.ts';
import type { ReleaseSpec } from '../../../../api/release.ts';
import type { ApiObject } from '../../../controlplane/apiAccess.ts';
import { createNamespace, useControlPlane } from '../../../controlplane/fixture.ts';
import { readyMessage } from '../../../support/releases.ts';
import { condition, documents, NAME, useReleases } from '../fixture.ts';
import { LONG_ONLY } from '../../../support/size.ts';

const releases = useReleases(['--allow-loopback-clusters']);
const target = useControlPlane({ kwok: false });

const readyOf = (status: Cluster['status']) => status?.conditions?.find(({ type }) => type === 'Ready');

const clustersPath = (): string => `/apis/${API_VERSION}/namespaces/${releases.namespace}/clusters`;
const secretsPath = (): string => `/api/v1/namespaces/${releases.namespace}/secrets`;

async function createSecret(kubeconfig: string, name = 'prod'): Promise<void> {
  const data = { value: Buffer.from(kubeconfig).toString('base64') };
  await releases.cluster.api.must('POST', secretsPath(), { metadata: { name }, data });
}

async function createCluster(
  name = 'prod',
  spec: object = { kubeconfig: { secretRef: { name } } },
): Promise<void> {
  const body = { apiVersion: API_VERSION, kind: 'Cluster', metadata: { name }, spec };
  await releases.cluster.api.must('POST', clustersPath(), body);
}

/** Waits until the Ready condition of the Cluster has this reason. */
async function clusterIs(reason: string, name = 'prod'): Promise<Cluster> {
  const found = await releases.cluster.api.waitForNamed(
    clustersPath(),
    name,
    ({ status }) => readyOf(status as Cluster['status'])?.reason === reason,
  );
  return found as unknown as Cluster;
}

async function connected(): Promise<string> {
  await createSecret(await readFile(target().kubeconfigPath, 'utf8'));
  await createCluster();
  return await createNamespace(target().api);
}

const source = (namespace: string, value = 'one') =>
  `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: web, namespace: ${namespace}}\ndata: {key: ${value}}\n`;
const onProd = (text: string): ReleaseSpec => ({ source: { inline: text }, clusterRef: { name: 'prod' } });

const finalizersOf = ({ metadata }: ApiObject) => (metadata['finalizers'] ?? []) as string[];

test('A Release is applied to its Cluster, corrects drift there, and deletes its objects from there', async () => {
  const namespace = await connected();
  await releases.create(onProd(source(namespace)));
  await releases.ready('Applied');
  const configMaps = `/api/v1/namespaces/${namespace}/configmaps`;
  expect(await target().api.must('GET', `${configMaps}/web`)).toMatchObject({ data: { key: 'one' } });
  expect(await releases.findAt(`${configMaps}/web`)).toBeUndefined();

  const cluster = await releases.cluster.api.waitForNamed(
    clustersPath(),
    'prod',
    ({ status }) => (status as Cluster['status'])?.releases === 1,
  );
  expect(cluster).toMatchObject({ status: { serverVersion: expect.stringMatching(/^v1\./) as string } });
  expect(finalizersOf(cluster)).toContain(FINALIZER);
  const secret = await releases.cluster.api.must('GET', `${secretsPath()}/prod`);
  expect(finalizersOf(secret)).toContain(FINALIZER);

  await target().api.must('PATCH', `${configMaps}/web`, { data: { key: 'by hand' } });
  await target().api.waitForNamed(
    configMaps,
    'web',
    (object) => (object['data'] as { key: string }).key === 'one',
  );

  await releases.cluster.api.must('DELETE', `${clustersPath()}/prod`);
  await releases.cluster.api.must(
    'DELETE',
    `/apis/${API_VERSION}/namespaces/${releases.namespace}/releases/${NAME}`,
  );
  await releases.untilGone('releases.core.convoy.kumodo.io', NAME);
  await releases.untilGone('clusters.core.convoy.kumodo.io', 'prod');
  expect((await target().api.request('GET', `${configMaps}/web`)).status).toBe(404);
  await releases.cluster.api.waitForNamed(
    secretsPath(),
    'prod',
    (object) => finalizersOf(object).length === 0,
  );
});

test(
  'A Cluster that does not answer is reported, does not affect other Releases, and reconnects by itself',
  LONG_ONLY,
  async () => {
    const namespace = await connected();
    await releases.create(onProd(source(namespace)));
    await releases.ready('Applied');

    await target().stopApiServer();
    expect(readyMessage(await releases.ready('ClusterUnavailable'))).toContain(
      'Cluster prod: the API server does not answer',
    );
    const lost = await clusterIs('Unreachable');
    expect(lost.status?.lastContact).toBeDefined();
    const seen: Cluster[] = [];
    const enough = new AbortController();
    const following = releases.cluster.api.follow(
      clustersPath(),
      async (cluster) => {
        await Promise.resolve();
        seen.push(cluster as unknown as Cluster);
      },
      enough.signal,
    );
    await releases.create({ source: { inline: source(releases.namespace) } }, { name: 'here' });
    await releases.ready('Applied', 'here');
    await releases.inline(source(namespace, 'two'));

    await target().startApiServer();
    await releases.ready('Applied');
    await clusterIs('Connected');
    await expect.poll(() => readyOf(seen.at(-1)?.status)?.reason).toBe('Connected');
    enough.abort();
    await following;
    // A server that stops or starts can fail in several ways. Only another way is written.
    const down = seen.filter(({ status }) => readyOf(status)?.reason === 'Unreachable');
    const writes = new Map(
      down.map(({ metadata, status }) => [metadata.resourceVersion, readyOf(status)?.message]),
    );
    const messages = [...writes.values()];
    expect(messages).not.toEqual([]);
    expect(messages.filter((message, index) => message === messages[index - 1])).toEqual([]);
    const found = await target().api.must('GET', `/api/v1/namespaces/${namespace}/configmaps/web`);
    expect(found).toMatchObject({ data: { key: 'two' } });
  },
);

test('A Release waits for its Cluster and the Secret of that, and is applied when they exist', async () => {
  const namespace = await createNamespace(target().api);
  await releases.create(onProd(source(namespace)));
  expect(readyMessage(await releases.ready('ClusterUnavailable'))).toContain('Cluster prod does not exist');
  await createCluster();
  await releases.until((release) => readyMessage(release).includes('Secret prod does not exist'));
  await clusterIs('KubeconfigMissing');
  await createSecret(await readFile(target().kubeconfigPath, 'utf8'));
  await releases.ready('Applied');
  await clusterIs('Connected');
});

test('Releases of a paused Cluster are suspended', async () => {
  const namespace = await connected();
  await releases.cluster.api.must('PATCH', `${clustersPath()}/prod`, { spec: { paused: true } });
  await releases.create(onProd(source(namespace)));
  expect(readyMessage(await releases.ready('Suspended'))).toContain('paused');
  await releases.cluster.api.must('PATCH', `${clustersPath()}/prod`, { spec: { paused: false } });
  await releases.ready('Applied');
});

/** A kubeconfig for the same cluster with another token, as after a rotation. */
async function renewedKubeconfig(): Promise<string> {
  const plane = target();
  const { api } = plane;
  const metadata = { name: 'rotator' };
  await api.request('POST', '/api/v1/namespaces/default/serviceaccounts', { metadata });
  await api.request('POST', '/apis/rbac.authorization.k8s.io/v1/clusterrolebindings', {
    metadata,
    roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'cluster-admin' },
    subjects: [{ kind: 'ServiceAccount', name: 'rotator', namespace: 'default' }],
  });
  const token = (await plane.kubectl('create', 'token', 'rotator', '-n', 'default')).trim();
  const view = JSON.parse(await plane.kubectl('config', 'view', '--raw', '--flatten', '-o', 'json')) as {
    clusters: { cluster: object }[];
  };
  return JSON.stringify({
    apiVersion: 'v1',
    kind: 'Config',
    'current-context': 'c',
    contexts: [{ name: 'c', context: { cluster: 'c', user: 'u' } }],
    clusters: [{ name: 'c', cluster: view.clusters[0]?.cluster }],
    users: [{ name: 'u', user: { token } }],
  });
}

test('Drift and health are still detected after the kubeconfig is renewed', LONG_ONLY, async () => {
  const namespace = await connected();
  const balanced = `
apiVersion: v1
kind: Service
metadata: {name: front, namespace: ${namespace}}
spec: {type: LoadBalancer, ports: [{port: 80}]}
`;
  const spec = onProd(documents(source(namespace), balanced));
  await releases.create({ ...spec, healthAssessment: {} });
  await releases.until((release) => condition(release, 'Healthy')?.reason === 'Progressing');
  const data = { value: Buffer.from(await renewedKubeconfig()).toString('base64') };
  await releases.cluster.api.must('PATCH', `${secretsPath()}/prod`, { data });
  // The status of the Cluster does not show the new connection: it can be the same as before.
  await target().audit.waitFor(
    ({ verb, user, objectRef }) =>
      verb === 'watch' && user.username.endsWith(':rotator') && objectRef?.resource === 'services',
  );
  const at = `/api/v1/namespaces/${namespace}`;
  await target().api.must('PATCH', `${at}/services/front/status`, {
    status: { loadBalancer: { ingress: [{ ip: '192.0.2.1' }] } },
  });
  await releases.ready('Applied');
  await target().api.must('PATCH', `${at}/configmaps/web`, { data: { key: 'by hand' } });
  await target().api.waitForNamed(
    `${at}/configmaps`,
    'web',
    (object) => (object['data'] as { key: string }).key === 'one',
  );
});

test('A Secret that a Cluster no longer references can be deleted', async () => {
  const namespace = await connected();
  await releases.create(onProd(source(namespace)));
  await releases.ready('Applied');
  const { api } = releases.cluster;
  const isHeld = (secret: ApiObject): boolean => finalizersOf(secret).includes(FINALIZER);
  await api.waitForNamed(secretsPath(), 'prod', isHeld);
  await createSecret(await renewedKubeconfig(), 'prod-v2');
  await api.must('PATCH', `${clustersPath()}/prod`, {
    spec: { kubeconfig: { secretRef: { name: 'prod-v2' } } },
  });
  await api.waitForNamed(secretsPath(), 'prod-v2', isHeld);
  await releases.cluster.kubectl('delete', 'secret', 'prod', '-n', releases.namespace);
  await releases.ready('Applied');
});

test('A deleted Release whose Cluster references a missing Secret waits for the right one, then leaves nothing behind', async () => {
  const namespace = await connected();
  await releases.create(onProd(source(namespace)));
  await releases.ready('Applied');
  const { api } = releases.cluster;
  const name = async (secret: string): Promise<void> => {
    await api.must('PATCH', `${clustersPath()}/prod`, {
      spec: { kubeconfig: { secretRef: { name: secret } } },
    });
  };
  await name('misspelt');
  await clusterIs('KubeconfigMissing');
  await api.must('DELETE', `/apis/${API_VERSION}/namespaces/${releases.namespace}/releases/${NAME}`);
  expect(readyMessage(await releases.ready('Deleting'))).toContain('Secret misspelt does not exist');
  await name('prod');
  await releases.untilGone('releases.core.convoy.kumodo.io', NAME);
  expect((await target().api.request('GET', `/api/v1/namespaces/${namespace}/configmaps/web`)).status).toBe(
    404,
  );
});

test('A Release whose Cluster was deleted by force can still be deleted, and reports what it leaves behind', async () => {
  const namespace = await connected();
  await releases.create(onProd(source(namespace)));
  await releases.ready('Applied');
  const { api } = releases.cluster;
  await api.must('DELETE', `${clustersPath()}/prod`);
  await api.must('PATCH', `${clustersPath()}/prod`, { metadata: { finalizers: null } });
  await releases.untilGone('clusters.core.convoy.kumodo.io', 'prod');
  await releases.ready('ClusterUnavailable');
  await api.must('DELETE', `/apis/${API_VERSION}/namespaces/${releases.namespace}/releases/${NAME}`);
  await releases.untilGone('releases.core.convoy.kumodo.io', NAME);
  await releases.event('Warning', 'LeftBehind', 'Cluster prod does not exist');
  expect((await target().api.request('GET', `/api/v1/namespaces/${namespace}/configmaps/web`)).status).toBe(
    200,
  );
});

const kubeconfig = ({
  server = 'https://192.0.2.1:6443',
  user = {},
  cluster = {},
}: {
  server?: string;
  user?: object;
  cluster?: object;
}) =>
  JSON.stringify({
    apiVersion: 'v1',
    kind: 'Config',
    'current-context': 'c',
    contexts: [{ name: 'c', context: { cluster: 'c', user: 'u' } }],
    clusters: [{ name: 'c', cluster: { server, ...cluster } }],
    users: [{ name: 'u', user }],
  });

test.each([
  [
    'an exec plugin',
    kubeconfig({ user: { exec: { apiVersion: 'client.authentication.k8s.io/v1', command: 'id' } } }),
    'exec',
  ],
  [
    'a token file',
    kubeconfig({ user: { tokenFile: '/var/run/secrets/kubernetes.io/serviceaccount/token' } }),
    'tokenFile',
  ],
  [
    'a certificate file',
    kubeconfig({ cluster: { 'certificate-authority': '/etc/passwd' } }),
    'certificate-authority',
  ],
  ['a proxy', kubeconfig({ cluster: { 'proxy-url': 'http://127.0.0.1:8080' } }), 'proxy'],
  ['invalid YAML', 'neither: {a: kubeconfig', ''],
])('A kubeconfig with %s is rejected with the reason', async (_, text, word) => {
  await createSecret(text);
  await createCluster();
  const { status } = await clusterIs('KubeconfigRefused');
  const { message = '' } = readyOf(status) ?? {};
  expect(message).toContain('the kubeconfig in Secret prod cannot be used');
  expect(message).toContain(word);
});

test('A kubeconfig without credentials is not connected, although everybody may read the version', async () => {
  const { clusters } = parse(await readFile(target().kubeconfigPath, 'utf8')) as {
    clusters: [{ cluster: object }];
  };
  await createSecret(kubeconfig({ cluster: clusters[0].cluster, user: { tokn: 'a' } }));
  await createCluster();
  expect(readyOf((await clusterIs('AccessDenied')).status)?.message).toContain('the kubeconfig has no token');
});
