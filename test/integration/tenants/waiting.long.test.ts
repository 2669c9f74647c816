import { expect, test } from 'vitest';
import { readCredentials } from '../../controlplane/kubeconfig.ts';
import { createRelease, waitForReady } from '../../support/releases.ts';
import { connect, kubeconfigTo, relayTo, serve } from './ownClusters.ts';
import { configMap, inline, usePlatform } from './platform.ts';
import { expectWithin } from '../../support/timeLimits.ts';

const platform = usePlatform();
const WEB = inline(configMap('web'));

test('a hundred Clusters that never answer do not hold up the Cluster of others', async () => {
  const { admin, mallory, home, neighbour } = platform;
  const silent = kubeconfigTo(await serve(() => undefined));
  const api = '/apis/core.convoy.kumodo.io/v1alpha1';
  const create = async (at: string, name: string, kubeconfig: string): Promise<void> => {
    const by = at === home ? mallory : admin;
    const metadata = { name };
    await by.must('POST', `/api/v1/namespaces/${at}/secrets`, {
      metadata,
      stringData: { value: kubeconfig },
    });
    const spec = { kubeconfig: { secretRef: metadata } };
    await by.must('POST', `${api}/namespaces/${at}/clusters`, {
      apiVersion: 'core.convoy.kumodo.io/v1alpha1',
      kind: 'Cluster',
      metadata,
      spec,
    });
  };
  for (let index = 0; index < 100; index += 1) await create(home, `silent-${index}`, silent);
  const start = performance.now();
  await create(neighbour, 'refused', kubeconfigTo('http://127.0.0.1:1'));
  await admin.waitForNamed(
    `${api}/namespaces/${neighbour}/clusters`,
    'refused',
    (found) => 'status' in found,
  );
  expectWithin('until the Cluster of a neighbour has a status (ms)', performance.now() - start, 2_000);
  const { items } = await admin.must('GET', `${api}/namespaces/${home}/clusters`);
  expect(
    (items as object[]).filter((cluster) => 'status' in cluster).length,
    'probes that have ended',
  ).toBeLessThan(50);
});

test('a Release that never becomes healthy does not hold up the cluster waves of others', async () => {
  const waveStrategy = { wave: -5, strategy: 'waitForHealthy' };
  const rules = [{ target: { group: '', kind: 'ConfigMap' }, healthy: 'false' }];
  await platform.create('never', { ...WEB, syncPolicy: { waveStrategy }, healthAssessment: { rules } });
  const at = { namespace: platform.neighbour, name: 'later' };
  const later = { wave: 5, strategy: 'waitForHealthy' as const };
  await createRelease(platform.admin, {
    ...at,
    spec: { ...inline(configMap('later')), syncPolicy: { waveStrategy: later } },
  });
  await waitForReady(platform.admin, at, 'Applied');
});

test('kubeconfigs with broken certificates do not end the controller', async () => {
  const junk = Buffer.from('-----BEGIN CERTIFICATE-----\njunk\n-----END CERTIFICATE-----').toString('base64');
  const { url, ca = '' } = await readCredentials(platform.admission.cluster.kubeconfigPath);
  const trusted = { 'certificate-authority-data': Buffer.from(ca).toString('base64') };
  const token = (
    await platform.admission.cluster.kubectl('create', 'token', 'deployer', '-n', platform.home)
  ).trim();
  const says = async (user: object, cluster: object) =>
    (
      await connect(
        platform,
        kubeconfigTo(
          await relayTo(url),
          { token, ...user },
          { ...trusted, 'tls-server-name': 'localhost', ...cluster },
        ),
      )
    ).says;
  expect(await says({}, {}), 'without a fault').toMatch(/^Connected/);
  for (const [user, cluster] of [
    [{ 'client-certificate-data': junk, 'client-key-data': junk }, {}],
    [{}, { 'certificate-authority-data': junk }],
    [{ token: 'a\r\nImpersonate-User: admin' }, {}],
    [{}, { 'tls-server-name': 'a\0b' }],
    [{ as: 'ü', 'as-groups': ['\n'] }, {}],
  ] as const)
    expect(await says(user, cluster)).toMatch(/^(?:KubeconfigRefused|Unreachable|AccessDenied): /);
  await platform.servesNeighbour();
});
