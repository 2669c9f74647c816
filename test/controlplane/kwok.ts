import { readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { stringify } from 'yaml';
import { failureSteps, IMAGE, MARK_QUERY, NAME, NOW, type Step } from '../kubelet/failures.ts';
import type { ApiAccess, ApiObject } from './apiAccess.ts';
import { isTrue } from './conditions.ts';

const OWN_STAGES = join(import.meta.dirname, 'stages');

const CONFIGURATION = `apiVersion: config.kwok.x-k8s.io/v1alpha1
kind: KwokConfiguration
metadata:
  name: kwok
options:
  # The default range is only large enough for 254 pods.
  cidr: 10.244.0.0/16
  # These options have to be set, because missing ones are 0. Without leases, nodes would become NotReady.
  nodeLeaseDurationSeconds: 40
  nodeLeaseParallelism: 4
  nodePlayStageParallelism: 4
  podPlayStageParallelism: 8
  podsOnNodeSyncParallelism: 4
`;

/** Writes the configuration of kwok: options, the stages that come with kwok, and our pod stages. */
export async function writeKwokConfig(
  path: string,
  stockStages: readonly string[],
  podsOf?: string,
): Promise<void> {
  const own = (await readdir(OWN_STAGES)).filter((name) => name.endsWith('.yaml')).sort();
  const read = (stages: readonly string[]): Promise<string[]> =>
    Promise.all(stages.map((stage) => readFile(stage, 'utf8')));
  const stock = await read(stockStages);
  const pods = [...(await read(own.map((name) => join(OWN_STAGES, name)))), ...failureSteps().map(stageOf)];
  const selected = podsOf === undefined ? pods : pods.map((text) => without(podsOf, text));
  await writeFile(path, [CONFIGURATION, ...stock, ...selected].join('---\n'));
}

function stageOf({ fail, restartPolicy, marks, first, status }: Step, index: number): string {
  const is = (key: string, values: readonly string[], operator = 'In'): object => ({ key, operator, values });
  const matchExpressions = [
    is('.metadata.annotations["convoy.kumodo.io/test-fail"]', [fail]),
    is('.spec.restartPolicy', [restartPolicy]),
    { key: '.metadata.deletionTimestamp', operator: 'DoesNotExist' },
    is('.status.phase', ['Pending', 'Running']),
    is(MARK_QUERY, marks, first === undefined ? 'In' : 'NotIn'),
    ...(first?.needsReady === true
      ? [is('.status.conditions[]? | select(.type == "Ready") | .status', ['True'])]
      : []),
  ];
  const delay = first && {
    durationMilliseconds: 0,
    durationFrom: {
      expressionFrom: `.metadata.annotations["convoy.kumodo.io/test-delay"] // "${first.delayMs}ms"`,
    },
  };
  return stringify({
    ...{ apiVersion: 'kwok.x-k8s.io/v1alpha1', kind: 'Stage', metadata: { name: `pod-${fail}-${index}` } },
    spec: {
      resourceRef: { apiGroup: 'v1', kind: 'Pod' },
      selector: { matchExpressions },
      delay,
      next: { statusTemplate: templateOf(status) },
    },
  });
}

/** Gives each container of the pod the status of the recorded one. */
function templateOf({
  initContainerStatuses: [init] = [],
  containerStatuses: [main] = [],
  ...rest
}: Step['status']): string {
  const list = (field: string, containers: string, one: object | undefined): string[] =>
    one === undefined
      ? []
      : [`${field}:`, `{{ range .spec.${containers} }}`, `- ${JSON.stringify(one)}`, '{{ end }}'];
  return [
    '{{ $now := Now }}',
    ...Object.entries(rest).map(([field, value]) => `${field}: ${JSON.stringify(value)}`),
    ...list('initContainerStatuses', 'initContainers', init),
    ...list('containerStatuses', 'containers', main),
  ]
    .join('\n')
    .replaceAll(NOW, '{{ $now }}')
    .replaceAll(NAME, '{{ .name }}')
    .replaceAll(IMAGE, '{{ .image }}');
}

/** Leaves the pods of a namespace to a Kubelet. */
function without(namespace: string, stage: string): string {
  const condition = [
    `      - key: '.metadata.namespace'`,
    `        operator: 'NotIn'`,
    `        values: ['${namespace}']`,
  ].join('\n');
  return stage.replace('    matchExpressions:\n', `    matchExpressions:\n${condition}\n`);
}

const NODE = 'node-0';

/** Creates a node with practically unlimited capacity and waits until pods can be scheduled on it. */
export async function createNode(api: ApiAccess): Promise<void> {
  await api.must('POST', '/api/v1/nodes', node());
  await api.waitForNamed('/api/v1/nodes', NODE, isSchedulable);
}

function node(): unknown {
  const room = { cpu: '1000', memory: '4Ti', pods: '1000', 'ephemeral-storage': '4Ti' };
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: {
      name: NODE,
      labels: { 'kubernetes.io/hostname': NODE, 'kubernetes.io/os': 'linux', 'kubernetes.io/arch': 'amd64' },
    },
    status: { allocatable: room, capacity: room },
  };
}

function isSchedulable(object: ApiObject): boolean {
  const { spec } = object as { spec?: { taints?: unknown[] } };
  return isTrue(object, 'Ready') && (spec?.taints ?? []).length === 0;
}
