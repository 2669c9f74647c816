import { readFile } from 'node:fs/promises';
import { onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { API_VERSION, GROUP, RESOURCES } from '../../../api/group.ts';
import { resourcePath } from '../../../kube/resource.ts';
import { RefusingPolicy } from '../../support/admissionPolicy.ts';
import { configMapYaml } from '../../support/releases.ts';
import { useReleases } from '../controller/fixture.ts';
import { useConvoy } from '../plugin/plugin.ts';
import { expectRecorded } from './recorded.ts';

const releases = useReleases(['--allow-loopback-clusters']);
const { cluster } = releases;
const convoy = useConvoy(cluster);

/** A Secret with a kubeconfig for the cluster of the test, with other credentials. */
async function storeKubeconfig(user: object, address: { server?: string } = {}): Promise<void> {
  const own = parse(await readFile(cluster.kubeconfigPath, 'utf8')) as { clusters: { cluster: object }[] };
  const value = JSON.stringify({
    clusters: [{ name: 'prod', cluster: { ...own.clusters[0]?.cluster, ...address } }],
    users: [{ name: 'convoy', user }],
    contexts: [{ name: 'prod', context: { cluster: 'prod', user: 'convoy' } }],
    'current-context': 'prod',
  });
  const secret = { metadata: { name: 'prod' }, stringData: { value } };
  await cluster.api.must('POST', `/api/v1/namespaces/${releases.namespace}/secrets`, secret);
}

/** A Cluster that is in use gets a finalizer, which a policy rejects. */
async function refuseFinalizer(): Promise<void> {
  const { namespace } = releases;
  const path = resourcePath(RESOURCES.Cluster, namespace);
  await storeKubeconfig({ token: 'a-token' });
  await createForTest(path, { ...{ kind: 'Cluster' }, metadata: { name: 'other' }, spec: {} });
  const policy = await RefusingPolicy.start(
    cluster.api,
    namespace,
    {
      group: GROUP,
      resource: 'clusters',
      operation: 'UPDATE',
      allows: 'false',
      says: "'Clusters are frozen'",
    },
    () => cluster.api.request('PATCH', `${path}/other?dryRun=All`, { spec: { paused: true } }),
  );
  onTestFinished(() => policy.end());
  await releases.create({ source: { inline: configMapYaml('settings') }, clusterRef: { name: 'prod' } });
}

test.each([
  ['KubeconfigMissing', () => Promise.resolve()],
  [
    'KubeconfigRefused',
    () => storeKubeconfig({ exec: { apiVersion: 'client.authentication.k8s.io/v1', command: 'aws' } }),
  ],
  ['Unreachable', () => storeKubeconfig({ token: 'a-token' }, { server: 'https://127.0.0.1:1' })],
  ['AccessDenied', () => storeKubeconfig({ token: 'an-old-token' })],
  ['UnexpectedError', refuseFinalizer],
])('The On-call page %s of a Cluster shows what `cluster status` prints', async (reason, cause) => {
  const { namespace } = releases;
  await cause();
  await createForTest(resourcePath(RESOURCES.Cluster, namespace), {
    ...{ kind: 'Cluster', metadata: { name: 'prod' } },
    spec: { kubeconfig: { secretRef: { name: 'prod' } } },
  });
  const print = async () =>
    (await convoy(['cluster', 'status', 'prod', '-n', namespace])).stdout.replaceAll(namespace, 'apps');
  await expectRecorded(`cluster/${reason}`, print);
});

test.each([
  ['RulesInvalid', "date.state == 'ready'"],
  ['RuleFailed', "data.state == 'ready'"],
])('The On-call page %s of a rule set shows what kubectl prints', async (reason, healthy) => {
  const { namespace } = releases;
  const labels = { test: namespace };
  await createForTest(resourcePath(RESOURCES.GlobalHealthRuleSet), {
    ...{ kind: 'GlobalHealthRuleSet', metadata: { name: 'platform', labels } },
    spec: { rules: [{ target: { group: '', kind: 'ConfigMap' }, healthy }] },
  });
  const healthAssessment = { globalRuleSetSelector: { matchLabels: labels } };
  await releases.create({ source: { inline: configMapYaml('settings') }, healthAssessment });
  const print = async () => {
    const text = await cluster.kubectl('describe', 'globalhealthrulesets.core.convoy.kumodo.io', 'platform');
    return (/^Status:\n(?: .*\n)*/m.exec(text)?.[0] ?? '').replaceAll(namespace, 'apps');
  };
  await expectRecorded(`rule-set/${reason}`, print);
});

async function createForTest(
  path: string,
  object: { metadata: { name: string; labels?: object }; spec: object },
): Promise<void> {
  await cluster.api.must('POST', path, { apiVersion: API_VERSION, ...object });
  onTestFinished(async () => {
    await cluster.api.must('DELETE', `${path}/${object.metadata.name}`);
  });
}
