import { expect, test } from 'vitest';
import { keyOf } from '../../../../api/object.ts';
import { LAST_APPLIED } from '../../../../engine/drift/takeOver.ts';
import { keysOfLastVersion, lostKeys } from '../../../../engine/plan/lostKeys.ts';
import { confirmLosses } from '../../../../plugin/apply/consent.ts';
import type { Loss } from '../../../../engine/plan/losses.ts';
import { lossesOf } from '../../../../plugin/apply/losses.ts';
import { readFlags } from '../../../../plugin/cli/flags.ts';
import { commandLine, type ParsedCommand } from '../../../../plugin/commandLine.ts';
import { bytes, memoryIo } from '../cli/io.ts';

const API: Record<string, string> = {
  Deployment: 'apps/v1',
  Release: 'core.convoy.kumodo.io/v1alpha1',
  ClusterRole: 'rbac.authorization.k8s.io/v1',
};
/** @param text `Kind/name`, or `Kind/name/namespace` */
function objectOf(text: string) {
  const [kind = '', name = '', namespace = kind === 'ClusterRole' ? '' : 'prod'] = text.split('/');
  const spec = kind === 'Deployment' && { spec: { template: { spec: { containers: [{ name: 'a' }] } } } };
  return { apiVersion: API[kind] ?? 'v1', kind, metadata: { name, namespace }, ...spec };
}

test.each([
  ['a rename', ['Deployment/a'], ['Deployment/b'], []],
  ['a rename without workloads', ['ConfigMap/a'], ['ConfigMap/b'], []],
  ['another namespace', ['Deployment/a'], ['Deployment/a/staging'], ['objects']],
  [
    'that, beside the same ClusterRole',
    ['Deployment/a', 'ClusterRole/a'],
    ['Deployment/a/staging', 'ClusterRole/a'],
    ['objects'],
  ],
  [
    'that, with a namespace in common',
    ['Deployment/a', 'ConfigMap/prod/monitoring'],
    ['Deployment/a/staging', 'ConfigMap/staging/monitoring'],
    ['objects'],
  ],
  ['a rename that adds a namespace', ['Deployment/a'], ['Deployment/b', 'ConfigMap/b/monitoring'], []],
  [
    'a move of all workloads',
    ['Deployment/a', 'Service/a'],
    ['Deployment/a/staging', 'Service/a'],
    ['objects'],
  ],
  ['a move of one workload', ['Deployment/a', 'Deployment/b'], ['Deployment/a/staging', 'Deployment/b'], []],
  ['one file of the folder', ['Deployment/a'], ['ConfigMap/a'], ['objects']],
  ['the removal of the workload', ['Deployment/a', 'ConfigMap/a'], ['ConfigMap/a'], ['objects']],
  ['only Releases', ['ConfigMap/a'], ['Release/a'], ['objects']],
  ['the removal of a claim', ['Deployment/a', 'PersistentVolumeClaim/a'], ['Deployment/a'], []],
])('What is lost by %s', async (_, before, after, kinds) => {
  const inventory = before.map((text) => ({ ...keyOf(objectOf(text)), uid: text }));
  const changes = inventory
    .filter(({ uid }) => !after.includes(uid))
    .map((key) => ({ key, action: 'prune' as const, mayGo: true }));
  const upcoming = { release: objectOf('Release/shop'), render: { objects: after.map(objectOf) }, inventory };
  expect((await lossesOf(changes, upcoming as never)).map(({ kind }) => kind)).toEqual(kinds);
});

test.each([
  [
    'Secret',
    [
      { name: 'a', how: 'overwritten' },
      { name: 'b', how: 'removed' },
    ],
  ],
  ['ConfigMap', [{ name: 'b', how: 'removed' }]],
])('The keys that a %s loses', (kind, lost) => {
  const object = objectOf(`${kind}/db`);
  expect(
    lostKeys(
      { ...object, data: { a: '1', b: '1', c: '1' } },
      { ...object, data: { a: '2', c: '1', d: '1' } },
    ),
  ).toEqual(lost);
});

test('The last version of a tool has set the keys of its manifest, and not those that were made by hand', () => {
  const owning = (manager: string, operation: string) => ({
    manager,
    operation,
    fieldsV1: { 'f:data': { [`f:${manager}`]: {} } },
  });
  const secret = objectOf('Secret/db');
  const metadata = {
    name: 'db',
    annotations: { [LAST_APPLIED]: '{"stringData": {"applied": ""}}' },
    managedFields: [owning('helm', 'Update'), owning('kubectl', 'Apply'), owning('kubectl-create', 'Update')],
  };
  expect([...keysOfLastVersion({ ...secret, metadata }, { ...secret, data: { recorded: '' } })]).toEqual([
    'applied',
    'recorded',
    'helm',
    'kubectl',
  ]);
});

test.each([
  ['objects', 'a terminal', [], 'asks'],
  ['objects', 'CI', ['--yes'], 'refuses'],
  ['objects', 'a pipe', ['--dry-run'], 'refuses'],
  ['objects', 'a pipe', ['--force'], 'goes on'],
  ['objects', 'a pipe', ['--allow-empty'], 'goes on'],
  ['values', 'a terminal', ['--force'], 'asks'],
  ['values', 'a pipe', ['--force'], 'refuses'],
  ['values', 'a pipe', ['--take-ownership'], 'goes on'],
])('For lost %s in %s with %j, the command %s', async (kind, place, args, outcome) => {
  const { io, written } = memoryIo({
    ...(place !== 'a pipe' && { terminal: 80, hasKeyboard: () => true }),
    ...{ env: place === 'CI' ? { CI: 'true' } : {}, stdin: bytes('n\n') },
  });
  const flags = readFlags((commandLine(['apply', 'shop', ...args]) as ParsedCommand).parsed);
  const ended = await confirmLosses({ io, flags }, [
    { kind: kind as Loss['kind'], what: 'lost', lines: [], hints: [] },
  ]).then(
    () => 'goes on',
    () => (written.stdout.includes('[y/N]') ? 'asks' : 'refuses'),
  );
  expect(ended).toBe(outcome);
});

test('A pipeline of helm with --install and --output is refused', () => {
  expect(() => commandLine(['apply', 'shop', '--install', '-o', 'json'])).toThrow(
    '--output beside --install',
  );
});
