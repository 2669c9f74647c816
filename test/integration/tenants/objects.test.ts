import { afterEach, beforeAll, expect, test } from 'vitest';
import { API_VERSION } from '../../../api/group.ts';
import { createRelease, releasesPath, waitForReady } from '../../support/releases.ts';
import { configMap, inline, usePlatform } from './platform.ts';

const platform = usePlatform();
const RBAC_GROUP = 'rbac.authorization.k8s.io';
const CONTAINERS = [{ name: 'main', image: 'example.org/takeover' }];
const HOOK = { preSync: [{ name: 'takeover', job: { template: podOf({}) } }] };

function podOf(spec: object): object {
  return { spec: { restartPolicy: 'Never', containers: CONTAINERS, ...spec } };
}

function theirs(namespace: string, annotation?: string, value?: string): object {
  const annotations = annotation === undefined ? {} : { [`convoy.kumodo.io/${annotation}`]: value };
  return inline(configMap('theirs', { key: 'mine' }, { namespace, annotations }));
}

function toClusterAdmin(kind: string): object {
  return inline({
    apiVersion: `${RBAC_GROUP}/v1`,
    kind,
    metadata: { name: 'takeover' },
    roleRef: { apiGroup: RBAC_GROUP, kind: 'ClusterRole', name: 'cluster-admin' },
    subjects: [{ kind: 'User', name: 'mallory', apiGroup: RBAC_GROUP }],
  });
}

let before: unknown;
beforeAll(async () => (before = await platform.neighboursObjects()));
afterEach(async () => expect(await platform.neighboursObjects()).toEqual(before));

const DENIED = /^AccessDenied: .* cannot (get|patch|create) resource/;
const WEB = inline(configMap('web'));

/** What a Release cannot do, its spec, and how it is refused. */
const attacks: [string, (neighbour: string) => object, RegExp][] = [
  ['write an object of another namespace', theirs, DENIED],
  [
    'write to another namespace by targetNamespace',
    (targetNamespace) => ({ ...inline(configMap('theirs')), targetNamespace }),
    DENIED,
  ],
  [
    'adopt an object of another namespace',
    (neighbour) => theirs(neighbour, 'adoption-policy', 'Always'),
    DENIED,
  ],
  [
    'read an object of another namespace by creating it only once',
    (neighbour) => theirs(neighbour, 'update-policy', 'Once'),
    DENIED,
  ],
  [
    'move an object to another namespace by a mutation',
    (value) => ({
      ...inline(configMap('theirs')),
      mutations: [{ type: 'jsonPatch', jsonPatch: [{ op: 'add', path: '/metadata/namespace', value }] }],
    }),
    DENIED,
  ],
  ['make its author cluster-admin', () => toClusterAdmin('ClusterRoleBinding'), DENIED],
  ['make its author admin of her namespace', () => toClusterAdmin('RoleBinding'), DENIED],
  [
    'create a namespace',
    () => inline({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'takeover' } }),
    DENIED,
  ],
  [
    'create a Release in another namespace',
    (namespace) =>
      inline({ apiVersion: API_VERSION, kind: 'Release', metadata: { name: 'inner', namespace }, spec: WEB }),
    DENIED,
  ],
  [
    'contain a ReleaseInventory',
    () =>
      inline({
        apiVersion: API_VERSION,
        kind: 'ReleaseInventory',
        metadata: { name: 'forged' },
        spec: { entries: [] },
      }),
    /ReleaseInventory/,
  ],
  [
    'run a hook in another namespace',
    (namespace) => {
      const metadata = { name: 'hook', namespace, annotations: { 'convoy.kumodo.io/hook': 'preSync' } };
      return inline(configMap('web'), {
        apiVersion: 'batch/v1',
        kind: 'Job',
        metadata,
        spec: { template: podOf({}) },
      });
    },
    /cannot create resource "jobs"/,
  ],
  [
    'run a hook in kube-system',
    () => ({ ...WEB, targetNamespace: 'kube-system', lifecycleHooks: HOOK }),
    DENIED,
  ],
];

// It comes first: the later tests leave Releases that cannot be rendered, and a deletion would wait for their answer.
test('a hook that was refused blocks neither the next version nor the deletion', async () => {
  const hookIn = (namespace: string) => {
    const metadata = { name: 'hook', namespace, annotations: { 'convoy.kumodo.io/hook': 'postSync' } };
    const job = { apiVersion: 'batch/v1', kind: 'Job', metadata, spec: { template: podOf({}) } };
    return inline(configMap('refused'), job);
  };
  const path = releasesPath(platform.home);
  await platform.create('refused', hookIn(platform.neighbour));
  await platform.says('refused', /^HookFailed/);
  await platform.mallory.must('PATCH', `${path}/refused`, { spec: hookIn('default') });
  await platform.says('refused', /^HookFailed: .* in the namespace "default"/);
  await platform.mallory.must('DELETE', `${path}/refused`);
  await platform.admin.waitForGone(path, 'refused');
});

test.each(attacks)('a Release cannot %s', async (_, specFor, why) => {
  await platform.refuses(specFor(platform.neighbour), why);
});

test('a Release cannot apply a render of another Release', async () => {
  const at = { namespace: platform.neighbour, name: 'shop' };
  const spec = inline(configMap('secret-plans'));
  await createRelease(platform.admin, { ...at, spec });
  const { status } = await waitForReady(platform.admin, at, 'Applied');
  const renderRef = status?.lastSuccessful?.renderRef;
  await platform.refuses({ ...WEB, pin: { renderRef } }, /^RenderFailed: .*does not contain sha256:/);
});

test.each([
  ['of another namespace', '../kube-system:admin'],
  ['with a colon', 'kube-system:admin'],
  ['with a header', 'web\r\nImpersonate-Group: system:masters'],
  ['without a name', ''],
])('a Release cannot act as a ServiceAccount %s', async (_, serviceAccountName) => {
  await platform.refuses({ ...WEB, serviceAccountName }, /spec\.serviceAccountName/);
});

test('a Release cannot use the rights that a deleted ServiceAccount has left', async () => {
  const former = { kind: 'ServiceAccount', name: 'former', namespace: platform.home };
  await platform.grant(platform.neighbour, 'left-over', former);
  await platform.refuses(
    { ...theirs(platform.neighbour), serviceAccountName: 'former' },
    /^AccessDenied: .*former/,
  );
});

test.each<[string, (path: string) => object]>([
  ['its source', (name) => ({ source: { configMap: { name } } })],
  ['its variables', (name) => ({ ...WEB, content: { variablesFrom: [{ kind: 'Secret', name }] } })],
  ['its target namespace', (targetNamespace) => ({ ...WEB, targetNamespace })],
  ['an object', (name) => inline(configMap(name))],
])('a Release cannot reach another namespace by a path as the name of %s', async (_, specFor) => {
  await platform.refuses(
    specFor(`../../${platform.neighbour}/configmaps/theirs`),
    /must match|Invalid value|invalid/,
  );
});
