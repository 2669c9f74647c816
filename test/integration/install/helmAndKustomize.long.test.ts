import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { beforeAll, expect, test } from 'vitest';
import { API_VERSION } from '../../../api/group.ts';
import { writeChart } from '../../../tools/chart/chart.ts';
import { testFolder } from '../../sources/standIn.ts';
import { configMapYaml, createRelease, releasesPath, waitForReady } from '../../support/releases.ts';
import { LONG_ONLY } from '../../support/size.ts';
import { useEmptyCluster } from './installed.ts';

const MANIFESTS = new URL('../../../manifests', import.meta.url).pathname;
const timeout = 300_000;
const cluster = useEmptyCluster();

const kubectl = (line: string) => cluster.plane.kubectl(...line.split(' '));
const helm = (...args: string[]) =>
  promisify(execFile)('helm', [...args, '-n', 'convoy-system', '--kubeconfig', cluster.plane.kubeconfigPath]);

beforeAll(async () => {
  await kubectl('create serviceaccount deployer');
  await kubectl('create rolebinding deployer --clusterrole=edit --serviceaccount=default:deployer');
});

async function untilItWorks(): Promise<void> {
  const doctor = async () => {
    const { code, stdout } = await cluster.convoy(['doctor']);
    return code === 0 ? 'passed' : stdout;
  };
  await expect.poll(doctor, { timeout: timeout / 2, interval: 500 }).toBe('passed');
}

async function ships(name: string): Promise<void> {
  await untilItWorks();
  const release = { namespace: 'default', name };
  await createRelease(cluster.plane.api, { ...release, spec: { source: { inline: configMapYaml(name) } } });
  await waitForReady(cluster.plane.api, release, 'Applied');
}

test('helm installs, upgrades and removes the chart', { timeout }, async () => {
  const { api } = cluster.plane;
  const chart = await writeChart(join(await testFolder(), 'convoy'));
  await helm('install', 'convoy', chart, '--create-namespace', '--set=replicas=1', '--wait');
  await ships('first');

  // Only the rule sets of the chart pass the webhook unchecked.
  const refused = await api.request('POST', `/apis/${API_VERSION}/globalhealthrulesets`, {
    apiVersion: API_VERSION,
    kind: 'GlobalHealthRuleSet',
    metadata: { name: 'own', annotations: { 'meta.helm.sh/release-namespace': 'default' } },
    spec: { rules: [{ target: { group: '', kind: 'Pod' }, healthy: 'status.(' }] },
  });
  expect(JSON.stringify(refused)).toContain('denied the request');

  await helm('upgrade', 'convoy', chart, '--set=replicas=1,controller.args={--concurrency=2}', '--wait');
  await ships('second');

  await helm('uninstall', 'convoy', '--wait');
  await api.must('PATCH', `${releasesPath('default')}/first`, { metadata: { labels: { a: 'b' } } });
  await api.must('GET', '/api/v1/namespaces/default/configmaps/first');
});

test(
  'The commands for Kustomize install Convoy, and can be repeated',
  { ...LONG_ONLY, timeout },
  async () => {
    for (const name of ['third', 'fourth']) {
      await kubectl(`apply --server-side -f ${MANIFESTS}/crds`);
      await kubectl(`apply --server-side -k ${MANIFESTS}/install/cluster`);
      await ships(name);
      await kubectl(`apply -f ${MANIFESTS}/health`);
    }
  },
);
