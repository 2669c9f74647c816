import { CHART_HOOK, HOOK } from '../../api/annotations.ts';
import type { KubeObject } from '../../api/object.ts';
import { keepsPodsRunning } from '../../engine/pods/workload.ts';
import { RANDOM } from './random.ts';

/** What a change does to an object, the most drastic first. */
export const EFFECTS = ['delete', 'recreate', 'restart', 'change', 'create'] as const;
export type Effect = (typeof EFFECTS)[number];

const SELECTOR = /^\/spec\/selector(?:\/|$)/;
const ROLE = /^\/roleRef\//;
const CONTENT = /^\/(?:data|stringData|binaryData|immutable)(?:\/|$)/;

/** The fields of the usual kinds that the API server does not let change, as JSON pointers. */
const IMMUTABLE: ReadonlyMap<string, RegExp> = new Map([
  ['Deployment', SELECTOR],
  ['DaemonSet', SELECTOR],
  ['ReplicaSet', SELECTOR],
  ['StatefulSet', /^\/spec\/(?:selector|serviceName|volumeClaimTemplates|podManagementPolicy)(?:\/|$)/],
  ['Job', /^\/spec\/(?:selector|template|completions|completionMode)(?:\/|$)/],
  ['Service', /^\/spec\/clusterIP$/],
  [
    'PersistentVolumeClaim',
    /^\/spec\/(?:storageClassName|accessModes|volumeMode|selector|dataSource)(?:\/|$)/,
  ],
  ['StorageClass', /^\/(?:parameters|provisioner|reclaimPolicy|volumeBindingMode)(?:\/|$)/],
  ['RoleBinding', ROLE],
  ['ClusterRoleBinding', ROLE],
  ['Secret', /^\/type$/],
]);

/** @param paths the fields that differ */
export function effectOf(
  before: KubeObject | undefined,
  after: KubeObject | undefined,
  paths: readonly string[],
): Effect {
  if (before === undefined || after === undefined) return before === undefined ? 'create' : 'delete';
  // A hook is made anew for each run.
  if ([HOOK, CHART_HOOK].some((name) => after.metadata.annotations?.[name] !== undefined)) return 'change';
  if (after.metadata.name.includes(RANDOM)) return 'change';
  const isBuiltIn = /^(?:v1$|apps\/|batch\/|[\w.]+\.k8s\.io\/)/.test(before.apiVersion);
  const fixed = [
    isBuiltIn ? IMMUTABLE.get(before.kind) : undefined,
    before['immutable'] === true ? CONTENT : undefined,
  ];
  if (paths.some((path) => fixed.some((pattern) => pattern?.test(path) === true))) return 'recreate';
  return keepsPodsRunning(before) && paths.some((path) => path.startsWith('/spec/template/'))
    ? 'restart'
    : 'change';
}
