import type { RequestListener } from 'node:http';
import { expect, test } from 'vitest';
import { API_VERSION } from '../../../api/group.ts';
import { connect, kubeconfigTo, serve, VERSION } from './ownClusters.ts';
import { configMap, inline, usePlatform } from './platform.ts';

const platform = usePlatform();
const SERVER = 'https://192.0.2.1';
const WEB = inline(configMap('web'));

test.each([
  '127.0.0.1',
  '127.1',
  '2130706433',
  '0177.0.0.1',
  '0.0.0.0',
  '[::1]',
  '[::ffff:127.0.0.1]',
  'localhost',
])('a Cluster cannot lead to the machine of the controller by the address %s', async (host) => {
  const { port } = new URL(await platform.controller.url);
  const { says } = await connect(platform, kubeconfigTo(`http://${host}:${port}`));
  expect(says).toMatch(/^KubeconfigRefused: .*--allow-loopback-clusters/);
});

const TOKEN = '/var/run/secrets/kubernetes.io/serviceaccount/token';
test.each([
  [
    'run a program',
    kubeconfigTo(SERVER, { exec: { apiVersion: 'client.authentication.k8s.io/v1', command: 'id' } }),
  ],
  ['read the token of the controller', kubeconfigTo(SERVER, { tokenFile: TOKEN })],
  ['read a file as a CA bundle', kubeconfigTo(SERVER, {}, { 'certificate-authority': '/etc/passwd' })],
  ['use a proxy', kubeconfigTo(SERVER, {}, { 'proxy-url': 'http://127.0.0.1:1' })],
  ['read a file as a server', kubeconfigTo('file:///etc/passwd')],
])('the kubeconfig of a Cluster cannot %s', async (_, kubeconfig) => {
  expect((await connect(platform, kubeconfig)).says).toMatch(/^KubeconfigRefused: /);
});

test('a Cluster cannot use a Secret of another namespace by a path as its name', async () => {
  const secretRef = { name: `../../${platform.neighbour}/secrets/theirs` };
  const { status, body } = await platform.mallory.request(
    'POST',
    `/apis/${API_VERSION}/namespaces/${platform.home}/clusters`,
    {
      apiVersion: API_VERSION,
      kind: 'Cluster',
      metadata: { name: 'path' },
      spec: { kubeconfig: { secretRef } },
    },
  );
  expect(status).toBe(422);
  expect(body['message']).toContain('spec.kubeconfig.secretRef.name');
});

test('an API server cannot redirect the controller to another address', async () => {
  const followed: string[] = [];
  const location = await serve((request, response) => {
    followed.push(request.url ?? '');
    response.end(VERSION);
  });
  const url = await serve((_, response) => response.writeHead(302, { location }).end());
  const { says } = await connect(platform, kubeconfigTo(url));
  expect(says).toMatch(/^Unreachable: .*302/);
  expect(followed).toEqual([]);
});

test('the status of a Cluster does not show the answer of an internal service', async () => {
  const url = await serve((_, response) => response.writeHead(404).end('no such key; keys: root=hunter2'));
  const { says } = await connect(platform, kubeconfigTo(`${url}/admin/v1/keys`));
  expect(says).toContain('404');
  expect(says).not.toContain('hunter2');
});

test('an API server that does not answer cannot hold up the Releases of others', async () => {
  const asked = Promise.withResolvers<undefined>();
  const url = await serve((request, response) => {
    if (request.url === '/version') response.end(VERSION);
    else asked.resolve(undefined);
  });
  const { name } = await connect(platform, kubeconfigTo(url));
  for (let index = 0; index < 40; index += 1)
    await platform.create(`held-${index}`, { ...WEB, clusterRef: { name } });
  await asked.promise;
  for (let index = 0; index < 3; index += 1) await platform.servesNeighbour();
});

const MANY_OBJECTS = `{"kind":"APIVersions","versions":[${'{},'.repeat(12_000_000)}{}]}`;
test.each<[string, RequestListener]>([
  ['large', (_, response) => response.end(MANY_OBJECTS)],
  [
    'endless',
    (_, response) => {
      const write = (): void => {
        while (!response.destroyed && response.write(' '.repeat(65_536)));
      };
      response.on('drain', write);
      write();
    },
  ],
])('an API server whose answer is %s cannot take the memory of the controller', async (kind, answer) => {
  const asked = Promise.withResolvers<undefined>();
  const url = await serve((request, response) => {
    if (request.url !== '/version') asked.resolve(undefined);
    if (request.url === '/version') response.end(VERSION);
    else answer(request, response);
  });
  const { name } = await connect(platform, kubeconfigTo(url));
  await platform.create(kind, { ...WEB, clusterRef: { name } });
  await asked.promise;
  await platform.servesNeighbour();
  await platform.says(kind, /^ClusterUnavailable: .*(memory|larger)/);
  await platform.servesNeighbour();
});
