import { execFile } from 'node:child_process';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { parse, parseAllDocuments } from 'yaml';
import type { KubeObject } from '../../../api/object.ts';
import { writeChart } from '../../../tools/chart/chart.ts';
import { useCluster, useNamespace } from '../../controlplane/fixture.ts';
import { manifestsFolder, NEEDS_DATA } from '../../support/manifests.ts';
import { folderWith } from '../apply/fixture.ts';
import { LONG_ONLY } from '../../support/size.ts';

const cluster = useCluster();
const namespace = useNamespace(cluster);

const MONITOR_CRD = join(
  manifestsFolder('kube-prometheus'),
  'manifests/setup/0podmonitorCustomResourceDefinition.yaml',
);
const near = { topologyKey: 'zone', labelSelector: { matchLabels: { app: 'git' } } };
const PROGRAM = {
  resources: { requests: { cpu: 1 }, limits: { memory: '2Gi' } },
  podLabels: { team: 'platform', cost: 42 },
  podAnnotations: { 'example.com/inject': false },
  priorityClassName: 'system-cluster-critical',
  affinity: { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [near] } },
  topologySpreadConstraints: [{ ...near, maxSkew: 1, whenUnsatisfiable: 'ScheduleAnyway' }],
};
const ALL = {
  controller: { ...PROGRAM, args: ['--push-listen=:8081', '--metrics-listen', '[::]:9090'] },
  webhook: { ...PROGRAM, hostNetwork: true, port: 10_260 },
  dashboard: {
    ...PROGRAM,
    url: 'https://convoy.example',
    oidcIssuer: 'https://login.example',
    groups: ['sre'],
  },
  networkPolicy: { enabled: true, webhookFrom: [{ ipBlock: { cidr: '10.0.0.0/28' } }] },
  podMonitor: { enabled: true, labels: { release: 'prometheus' }, interval: '30s' },
};

/** @param defaults in place of values.yaml */
async function helm(verb: string[], values: object, defaults?: object): Promise<string> {
  const folder = await folderWith({ 'values.json': JSON.stringify(values) });
  const chart = await writeChart(join(folder, 'convoy'));
  if (defaults !== undefined) await writeFile(join(chart, 'values.yaml'), JSON.stringify(defaults));
  const args = [...verb, chart, '-n', namespace(), '--kube-version=1.30', '-f', join(folder, 'values.json')];
  return (await promisify(execFile)('helm', args, { maxBuffer: 2 ** 26 })).stdout;
}

async function rendered(kind: string, values: object, defaults?: object): Promise<KubeObject[]> {
  const documents = parseAllDocuments(await helm(['template'], { ...values, healthRules: false }, defaults));
  return documents
    .map((one) => one.toJS() as KubeObject | null)
    .filter((one): one is KubeObject => one?.kind === kind);
}

async function accepted(objects: KubeObject[]): Promise<string[]> {
  const file = join(
    await folderWith({ all: JSON.stringify({ apiVersion: 'v1', kind: 'List', items: objects }) }),
    'all',
  );
  return (await cluster.kubectl('create', '--dry-run=server', '--validate=strict', '-o=name', '-f', file))
    .trim()
    .split('\n');
}

test(
  'With all values for pods and networks, the chart passes helm lint and the API server',
  LONG_ONLY,
  async () => {
    expect(await helm(['lint', '--strict'], ALL)).toContain('0 chart(s) failed');
    const [deployments, policies] = [await rendered('Deployment', ALL), await rendered('NetworkPolicy', ALL)];
    expect(await accepted([...deployments, ...policies])).toHaveLength(6);
    for (const { metadata, spec } of deployments)
      expect(spec).toMatchObject({
        template: {
          metadata: {
            labels: { team: 'platform', cost: '42', 'app.kubernetes.io/name': metadata.name },
            annotations: { 'example.com/inject': 'false' },
          },
          spec: {
            ...(metadata.name === 'convoy-webhook' && {
              hostNetwork: true,
              dnsPolicy: 'ClusterFirstWithHostNet',
            }),
            priorityClassName: PROGRAM.priorityClassName,
            topologySpreadConstraints: PROGRAM.topologySpreadConstraints,
            affinity: { ...PROGRAM.affinity, nodeAffinity: {}, podAntiAffinity: {} },
            containers: [
              {
                resources: {
                  requests: { cpu: 1, memory: expect.stringMatching(/^\d+Mi$/) as string },
                  limits: { memory: '2Gi' },
                },
              },
            ],
          },
        },
      });
    expect(policies.map(({ spec }) => (spec as { ingress: unknown }).ingress)).toEqual([
      [{ ports: [{ port: 'http' }, { port: 8081 }, { port: 9090 }] }],
      [{ ports: [{ port: 'http' }] }],
      [{ ports: [{ port: 'https' }], from: ALL.networkPolicy.webhookFrom }],
    ]);
  },
);

test('The monitors fit the CRD of the Prometheus operator', NEEDS_DATA, async () => {
  await cluster.kubectl('apply', '--server-side', '-f', MONITOR_CRD);
  onTestFinished(async () => {
    await cluster.kubectl('delete', '-f', MONITOR_CRD);
  });
  await cluster.kubectl('wait', '--for=condition=Established', '-f', MONITOR_CRD);
  const monitors = await rendered('PodMonitor', ALL);
  await expect.poll(() => accepted(monitors)).toHaveLength(2);
  expect(monitors.map(({ spec }) => spec)).toMatchObject([
    { podMetricsEndpoints: [{ honorLabels: true, relabelings: [{ replacement: '${1}:9090' }] }] },
    { podMetricsEndpoints: [{ honorLabels: true, scheme: 'https' }] },
  ]);
});

test('Values without the newer keys, as after --reuse-values, give the same pods', async () => {
  const defaults = parse(
    await readFile(new URL('../../../tools/chart/values.yaml', import.meta.url), 'utf8'),
  ) as Record<string, object>;
  const older = JSON.parse(JSON.stringify({ ...defaults, image: 'a' }), (key, value: unknown) =>
    key in PROGRAM || ['hostNetwork', 'networkPolicy', 'podMonitor'].includes(key) ? undefined : value,
  ) as object;
  const values = {
    image: 'a',
    dashboard: { url: 'https://a.example', oidcIssuer: 'https://b.example', groups: ['a'] },
  };
  expect(await rendered('Deployment', values, older)).toEqual(await rendered('Deployment', values));
});

test.for([
  [{ controller: { resource: {} } }, 'resource'],
  [{ webhook: { podLabels: { 'app.kubernetes.io/name': 'mine' } } }, 'app.kubernetes.io/name'],
  [{ networkPolicy: { enabled: 'yes' } }, 'enabled'],
] as const)('The schema rejects %j', async ([values, word]) => {
  await expect(helm(['template'], values)).rejects.toThrow(
    new RegExp(`specifications of the schema[^]*${word}`),
  );
});
