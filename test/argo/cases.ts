// Applications with hooks, each with the objects of its syncs. test/argo/recorded.json has what Argo CD's engine made of them.

export interface Manifest {
  apiVersion: string;
  kind: string;
  metadata: { name?: string; generateName?: string; annotations?: object; labels?: object };
  spec?: object;
}

interface Marks {
  hook?: string;
  wave?: number;
  policy?: string;
  helm?: string;
  weight?: number;
}

interface Work extends Marks {
  fails?: boolean;
  account?: string;
  reads?: string;
}

function metadataOf(name: string, { hook, wave, policy, helm, weight }: Marks) {
  const annotations = {
    'argocd.argoproj.io/hook': hook,
    'argocd.argoproj.io/sync-wave': wave?.toString(),
    'argocd.argoproj.io/hook-delete-policy': policy,
    'helm.sh/hook': helm,
    'helm.sh/hook-weight': weight?.toString(),
  };
  return { [name.endsWith('-') ? 'generateName' : 'name']: name, annotations };
}

const core =
  (kind: string) =>
  (name: string, marks: Marks = {}): Manifest => ({
    apiVersion: 'v1',
    kind,
    metadata: metadataOf(name, marks),
  });
export const settings = core('ConfigMap');
const account = core('ServiceAccount');

/** Its pod waits for the world to start it. */
function job(name: string, work: Work): Manifest {
  const annotations = { work: name, ...(work.fails === true && { 'convoy.kumodo.io/test-fail': 'exit' }) };
  const spec = {
    restartPolicy: 'Never',
    serviceAccountName: work.account,
    schedulingGates: [{ name: 'test' }],
    containers: [{ name: 'work', image: 'work:1' }],
    volumes: work.reads === undefined ? [] : [{ name: 'settings', configMap: { name: work.reads } }],
  };
  const template = { metadata: { annotations }, spec };
  return {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: metadataOf(name, work),
    spec: { backoffLimit: 0, template },
  };
}

const workflow = (name: string, work: Work): Manifest => ({
  apiVersion: 'argoproj.io/v1alpha1',
  kind: 'Workflow',
  metadata: metadataOf(name, work),
  spec: { work: name, fails: work.fails },
});

export function definition(group: string, kind: string): Manifest {
  const plural = `${kind.toLowerCase()}s`;
  const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } };
  const versions = [{ name: 'v1alpha1', served: true, storage: true, schema }];
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `${plural}.${group}` },
    spec: { group, names: { kind, plural }, scope: 'Namespaced', versions },
  };
}

const PRE = { hook: 'PreSync' };
const POST = { hook: 'PostSync' };
const FAIL = { hook: 'SyncFail' };
const SPENT = { policy: 'HookSucceeded' };
const twice = (...objects: Manifest[]) => [objects, objects];
const brokenOnce = (of: (fails: boolean) => Manifest[]) => [false, true, false].map(of);

/** Each sync also has the ConfigMap `web`. */
export const CASES: Record<string, Manifest[][]> = {
  'Jobs before and after': twice(job('migrate-', PRE), job('smoke', { ...POST, ...SPENT })),
  'a Job in both phases': twice(job('notify', { hook: 'PreSync,PostSync' })),
  'a Job whose name is before that of its settings': twice(
    job('migrate', { ...PRE, reads: 'sql', account: 'runner' }),
    settings('sql', PRE),
    account('runner', PRE),
  ),
  'the same with annotations of Helm': twice(
    job('migrate', { helm: 'pre-install', reads: 'sql' }),
    settings('sql', { helm: 'pre-install' }),
  ),
  'settings that become a hook': [
    [settings('sql')],
    [job('migrate', { ...PRE, reads: 'sql' }), settings('sql', PRE)],
  ],
  'a wave beside a weight': twice(
    job('migrate', { ...PRE, wave: 2, weight: -5 }),
    job('backup', { ...PRE, wave: 0, weight: 5 }),
    job('check', { ...PRE, weight: 1 }),
  ),
  'spent hooks that a later phase uses': twice(
    account('runner', { ...PRE, ...SPENT }),
    settings('sql', { ...PRE, ...SPENT }),
    job('seed', { ...POST, reads: 'sql', account: 'runner' }),
  ),
  'spent hooks that a Job of the sync uses': [
    [settings('sql', { ...PRE, ...SPENT }), job('seed', { hook: 'Sync', wave: 1, reads: 'sql' })],
  ],
  'spent hooks that the alarm uses': brokenOnce((fails) => [
    settings('channel', { hook: 'PreSync,SyncFail', wave: -1, ...SPENT }),
    job('migrate', { ...PRE, fails }),
    job('alarm', { ...FAIL, reads: 'channel' }),
  ]),
  'a Job after success and failure': brokenOnce((fails) => [
    job('migrate', { ...PRE, fails }),
    job('reopen-', { hook: 'PostSync,SyncFail' }),
  ]),
  'a failed Job with an alarm': brokenOnce((fails) => [job('smoke', { ...POST, fails }), job('alarm', FAIL)]),
  'a Workflow before': brokenOnce((fails) => [workflow('migrate-', { ...PRE, fails })]),
  'a spent Workflow after': brokenOnce((fails) => [workflow('smoke-', { ...POST, ...SPENT, fails })]),
  'a Workflow that is only deleted if it fails': twice(
    workflow('migrate-', { ...PRE, policy: 'HookFailed' }),
  ),
  'a Workflow before a Job': twice(workflow('backup', { ...PRE, wave: -1 }), job('migrate', PRE)),
  'a hook of a type of the source': twice(definition('like-argo.example', 'Ticket'), {
    apiVersion: 'like-argo.example/v1alpha1',
    kind: 'Ticket',
    metadata: metadataOf('change', PRE),
  }),
  'a Job of the sync whose settings change': twice(
    settings('sql'),
    job('seed', { hook: 'Sync', wave: 1, reads: 'sql' }),
  ),
  'a failed Job of the sync with an alarm': [
    [job('seed', { hook: 'Sync', wave: 1, fails: true }), job('alarm', FAIL)],
  ],
  'an alarm with settings of its own': [
    [
      job('migrate', { ...PRE, fails: true }),
      settings('channel', FAIL),
      job('alarm', { ...FAIL, reads: 'channel' }),
    ],
  ],
};
