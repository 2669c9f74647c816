// The order of the commands. test/peers/argo.test.ts shows what the real Argo CD makes of them.
import { expect, test } from 'vitest';
import type { KubeObject } from '../../../../api/object.ts';
import { importAll } from '../../../../engine/import/importAll.ts';
import { importText } from '../../../../plugin/import/output.ts';

const apiVersion = 'argoproj.io/v1alpha1';
const specOf = (path: string) => ({
  project: 'default',
  source: { repoURL: 'https://git.example/shop.git', path, targetRevision: 'main' },
  destination: { server: 'https://kubernetes.default.svc', namespace: 'shop' },
});

function set(name: string, applications: string[]): KubeObject {
  const generators = [{ list: { elements: applications.map((one) => ({ name: one })) } }];
  const template = { metadata: { name: '{{name}}' }, spec: specOf('{{name}}') };
  const metadata = { name, namespace: 'argocd' };
  return { apiVersion, kind: 'ApplicationSet', metadata, spec: { generators, template } };
}

/** @param applies by `KIND/NAME` */
function application(name: string, owner?: string, applies: string[] = []): KubeObject {
  const owned = owner && { ownerReferences: [{ apiVersion, kind: 'ApplicationSet', name: owner, uid: '1' }] };
  const resources = applies
    .map((one) => one.split('/'))
    .map(([kind, named]) => ({ group: 'argoproj.io', kind, namespace: 'argocd', name: named }));
  const metadata = { name, namespace: 'argocd', ...owned };
  return { apiVersion, kind: 'Application', metadata, spec: specOf(name), status: { resources } };
}

/** The commands for Argo CD's objects, as verb and name. */
async function handoverOf(objects: KubeObject[], prefersSets = false): Promise<string[]> {
  const all = objects.map((object) => ({ object, file: '' }));
  const imported = importAll({ all, repository: undefined, typeAt: () => undefined, prefersSets });
  const text = await importText(imported, ['verify']);
  const commands = text.matchAll(/^# +kubectl -n \S+ (\w+) (?:-f|\S+argoproj\.io)(?: -o .* >)? (\S+)/gm);
  return [...commands].map(([, verb, name]) => `${verb} ${name}`);
}

const [SITES, EAST, WEST] = [
  set('sites', ['east', 'west']),
  application('east', 'sites'),
  application('west', 'sites'),
];

test.for([
  ['an export', [EAST, WEST, SITES]],
  ['its Applications alone', [EAST, WEST]],
  ['its file', [SITES]],
] as const)('A set has stopped and no finalizer is left before it is deleted, from %s', async ([, input]) => {
  expect(await handoverOf([...input])).toEqual([
    ...['annotate east', 'annotate west', 'patch sites', 'wait sites', 'patch east', 'patch west'],
    ...['delete sites', 'delete east', 'delete west'],
  ]);
});

test('The Applications of a set that stays a set are listed once it makes no more', async () => {
  const file = 'applications-of-argocd_sites.json';
  expect(await handoverOf([EAST, WEST, SITES], true)).toEqual([
    ...['patch sites', 'wait sites', `get ${file}`, `patch ${file}`, 'delete sites', `delete ${file}`],
  ]);
});

test.for([
  ['Releases', false, 'patch parent'],
  ['sets', true, 'patch applications-of-argocd_top.json'],
] as const)('A parent that a set makes is stopped before its children, for %s', async ([, sets, stop]) => {
  const parent = application('parent', 'top', ['Application/child', 'ApplicationSet/sites']);
  const input = [application('child'), EAST, WEST, SITES, parent, set('top', ['parent'])];
  const commands = await handoverOf(input, sets);
  const some = ['wait top', stop, 'patch sites', 'patch child'];
  expect(commands.filter((one) => some.includes(one))).toEqual(some);
});

test('Sets of one name in two namespaces save their Applications in two files', async () => {
  const other = { ...SITES, metadata: { name: 'sites', namespace: 'team' } };
  const saved = (await handoverOf([SITES, other], true)).filter((one) => one.startsWith('get '));
  expect(new Set(saved).size).toBe(2);
});

test('An Application that applies its own set is handed over', async () => {
  const input = [application('root', 'top', ['ApplicationSet/top']), set('top', ['root'])];
  expect(await handoverOf(input)).toEqual([
    ...['annotate root', 'patch top', 'wait top', 'patch root', 'delete top', 'delete root'],
  ]);
});

test('An automated parent can no longer heal itself when its children are stopped', async () => {
  const automated = (one: KubeObject) => ({
    ...one,
    spec: { ...specOf(one.metadata.name), syncPolicy: { automated: { selfHeal: true } } },
  });
  const parent = automated(application('parent', undefined, ['Application/child', 'ApplicationSet/sites']));
  const commands = await handoverOf([automated(application('child')), EAST, WEST, SITES, parent]);
  const patches = commands.filter((one) => one.startsWith('patch'));
  expect(patches.slice(0, 3)).toEqual(['patch parent', 'patch child', 'patch sites']);
});
