// The verdicts in this file are model-labelled, from the sources of the operators or from knowledge of them. No operator ran.
import { expect, test } from 'vitest';
import { type Data, dataBehind } from '../../../../engine/prune/data.ts';
import { isKnownAsNoData } from '../../../../engine/prune/dataKinds.ts';

function verdictOf(type: string, finalizers: string[] = ['example.com/cleanup']): Data | undefined {
  const [group = '', kind = ''] = type.split('/');
  return dataBehind({ apiVersion: `${group}/v1`, kind, metadata: { name: 'a', finalizers } });
}

test.each([
  ['actions.github.com/AutoscalingRunnerSet', 'runners and their registration'],
  ['argoproj.io/EventSource', 'pods'],
  ['configuration.konghq.com/KongCredentialAPIKey', 'access'],
  ['datadoghq.com/DatadogAgent', 'pods and labels of nodes'],
  ['ec2.aws.m.upbound.io/SecurityGroup', 'rules'],
  ['flagger.app/Canary', 'routing and the copy of a workload'],
  ['gateway.k8s.aws/LoadBalancerConfiguration', 'a setting'],
  ['grafana.integreatly.org/GrafanaAlertRuleGroup', 'rules'],
  ['grafana.integreatly.org/GrafanaSilence', 'a silence'],
  ['k8up.io/Schedule', 'a schedule'],
  ['operator.victoriametrics.com/VMAlert', 'pods'],
  ['rabbitmq.com/Exchange', 'routing'],
  ['secrets.hashicorp.com/VaultAuth', 'a cached login'],
  ['serving.knative.dev/DomainMapping', 'routing'],
])('%s is no data in spite of its finalizer, which removes only %s', (type) => {
  expect(verdictOf(type)).toBeUndefined();
});

test.each([
  'configuration.konghq.com/KongVault',
  'ec2.aws.upbound.io/RouteTable',
  'source.toolkit.fluxcd.io/Bucket',
  'source.toolkit.fluxcd.io/GitRepository',
])('%s is no data, although it is named like data', (type) => {
  expect(verdictOf(type)).toBeUndefined();
});

test.each([
  ['ceph.rook.io/CephFilesystemSubVolumeGroup', 'files'],
  ['jetstream.nats.io/Consumer', 'its position in a stream'],
  ['kms.aws.m.upbound.io/Key', 'a key'],
  ['kms.aws.upbound.io/Key', 'a key'],
  ['longhorn.io/Backup', 'a backup'],
  ['project.openshift.io/Project', 'a Namespace'],
  ['rabbitmq.com/Vhost', 'queues'],
])('%s is data even without a finalizer, since it stands for %s', (type) => {
  expect(verdictOf(type, [])).toBe('Resource');
});

test.each([
  ['keyvault.azure.upbound.io', 'Certificate', 'a private key'],
  ['rum.aws.upbound.io', 'AppMonitor', 'what it has measured'],
])('%s/%s is data in spite of its ending, since it holds %s', (group, kind) => {
  expect(verdictOf(`${group}/${kind}`)).toBe('Resource');
  expect(isKnownAsNoData({ group, kind })).toBe(false);
});

test.each([
  ['grafana.integreatly.org/GrafanaFolder', 'it takes saved dashboards along'],
  ['grafana.integreatly.org/GrafanaManifest', 'it can be a folder'],
  ['datadoghq.com/DatadogGenericResource', 'it can be a notebook'],
  ['secrets.hashicorp.com/Novelty', 'only other kinds of its group are known'],
  ['example.com/Exchange', 'its kind is known only in another group'],
])('%s stays unknown, since %s', (type) => {
  expect(verdictOf(type)).toBe('Unknown');
});
