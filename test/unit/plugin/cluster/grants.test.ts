import { expect, test } from 'vitest';
import type { Cluster, Grant } from '../../../../api/cluster.ts';
import { grantsAfter } from '../../../../plugin/cluster/add/grants.ts';
import { SHARING_CHECKS } from '../../../../plugin/doctor/sharingChecks.ts';

type Given = Record<string, Grant>;
const EDIT: Given = { own: 'edit', shop: 'edit', mail: 'edit' };
const ADMIN: Given = { own: 'cluster-admin', shop: 'cluster-admin', mail: 'cluster-admin' };

const clusterOf = (grants: Given | undefined, namespaces = ['shop', 'mail', 'team-*']) =>
  ({
    metadata: { name: 'prod', namespace: 'own' },
    spec: { grants, namespaces, kubeconfig: { secretRef: { name: 'prod-kubeconfig', key: 'token-1' } } },
  }) as Cluster;

function after(cluster: Cluster | undefined, there: Given, teams: string[] = [], grant?: Grant) {
  const present = {
    hasAccount: Object.keys(there).length > 0,
    user: undefined,
    grants: new Map(Object.entries(there)),
  };
  const { grants, unasked } = grantsAfter(cluster, present, { namespace: 'own', teams, grant });
  return [Object.fromEntries(grants), unasked.map((line) => line.split(' ')[0])];
}

test.each<[string, Parameters<typeof after>, Given]>([
  ['a new Cluster', [undefined, {}, ['shop', 'mail'], 'edit'], EDIT],
  ['a new token', [clusterOf(EDIT), EDIT], EDIT],
  ['one team', [clusterOf(EDIT), EDIT, ['shop'], 'cluster-admin'], { ...EDIT, shop: 'cluster-admin' }],
  ['a new team', [clusterOf(EDIT), EDIT, ['db'], 'none'], { ...EDIT, db: 'none' }],
  ['a new team without --grant', [clusterOf(ADMIN), ADMIN, ['db', 'shop']], { ...ADMIN, db: 'edit' }],
  ['--grant without a team', [clusterOf(EDIT), EDIT, [], 'none'], { ...EDIT, own: 'none' }],
  ['a team that has left the list', [clusterOf(EDIT, ['shop']), EDIT], { own: 'edit', shop: 'edit' }],
  ['a team that was listed by hand', [clusterOf(EDIT, ['shop', 'mail', 'db']), EDIT], EDIT],
  ['a Cluster of format 7', [clusterOf(undefined), ADMIN], ADMIN],
])('A run for %s changes only what it names', (_, given, wanted) => {
  expect(after(...given)).toEqual([wanted, []]);
});

test('Rights that the target lacks are not given unasked', () => {
  expect(after(clusterOf(EDIT, ['shop', 'mail']), {}, [], 'edit')).toEqual([EDIT, ['shop', 'mail']]);
  expect(after(clusterOf({ ...EDIT, shop: 'cluster-admin' }), EDIT)[1]).toEqual(['shop']);
});

test('After a rebuild, a listed team without a grant stops the run', () => {
  expect(() => after(clusterOf(undefined), {}, ['shop'], 'edit')).toThrow('has no grant for mail, team-*');
  expect(after(clusterOf(undefined, ['team-*']), {}, ['team-a'], 'edit')[0]).toEqual({
    own: 'edit',
    'team-a': 'edit',
  });
});

test.each<[Given | undefined, string]>([
  [EDIT, '[]'],
  [{ ...ADMIN, mail: 'edit' }, '[]'],
  [ADMIN, 'several teams are cluster-admin on Cluster prod in own: shop, mail'],
  [undefined, 'several teams may be cluster-admin'],
])('For the grants %j, doctor says %s', (grants, wanted) => {
  const found = SHARING_CHECKS['shared Clusters keep their teams apart']?.({
    clusters: [clusterOf(grants)],
  } as never);
  expect(JSON.stringify(found)).toContain(wanted);
});
