// A deletion must not remove what its own later steps need.
import { expect, test } from 'vitest';
import { configMapIn, deploymentIn, sourceOf } from '../../../support/wavedObjects.ts';
import { useReleases } from '../fixture.ts';

const releases = useReleases();
const { cluster } = releases;
const RBAC = 'rbac.authorization.k8s.io';
const namespaceOf = (name: string) => ({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } });

function definitionOf(group: string) {
  const versions = [
    { name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } },
  ];
  return {
    ...{
      apiVersion: 'apiextensions.k8s.io/v1',
      kind: 'CustomResourceDefinition',
      metadata: { name: `widgets.${group}` },
    },
    spec: { group, scope: 'Namespaced', names: { kind: 'Widget', plural: 'widgets' }, versions },
  };
}

test.each([true, false])(
  'The instance of a user goes before its operator, if its Namespace goes: %s',
  async (goes) => {
    const [name, group] = [`${releases.namespace}-w`, `${releases.namespace}.example.com`];
    await releases.create({
      source: {
        inline: sourceOf(definitionOf(group), namespaceOf(name), deploymentIn({ wave: 0 }, 'operator')),
      },
    });
    await releases.ready('Applied');
    await cluster.kubectl('wait', '--for=condition=Established', `crd/widgets.${group}`);
    const widgets = `/apis/${group}/v1/namespaces/${name}/widgets`;
    await cluster.api.must('POST', widgets, {
      apiVersion: `${group}/v1`,
      kind: 'Widget',
      metadata: { name: 'w', finalizers: [`${group}/hold`] },
    });
    if (!goes) await cluster.kubectl('annotate', 'namespace', name, 'convoy.kumodo.io/prune=disabled');

    await releases.delete();
    await (goes
      ? releases.ready('Deleting')
      : expect.poll(() => releases.find('deployments/operator', '/apis/apps/v1')).toBeUndefined());
    expect((await releases.findAt(`${widgets}/w`))?.metadata.deletionTimestamp !== undefined).toBe(goes);
    expect((await releases.find('deployments/operator', '/apis/apps/v1')) !== undefined).toBe(goes);
    await cluster.api.must('PATCH', `${widgets}/w`, { metadata: { finalizers: null } });
  },
);

test('The own rights go last, and the own ServiceAccount stays', async () => {
  const { namespace } = releases;
  const metadata = { name: namespace };
  const rights = [
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'own' } },
    {
      apiVersion: `${RBAC}/v1`,
      kind: 'ClusterRole',
      metadata,
      rules: [{ apiGroups: ['*'], resources: ['*'], verbs: ['*'] }],
    },
    {
      ...{ apiVersion: `${RBAC}/v1`, kind: 'ClusterRoleBinding', metadata },
      roleRef: { apiGroup: RBAC, kind: 'ClusterRole', name: namespace },
      subjects: [{ kind: 'ServiceAccount', name: 'own', namespace }],
    },
  ];
  await releases.create({ source: { inline: sourceOf(...rights, namespaceOf(`${namespace}-w`)) } });
  await releases.ready('Applied');
  await releases.patch({ spec: { serviceAccountName: 'own' } });
  await releases.ready('Applied');

  await releases.deleteAndWait('app');
  expect(await releases.findAt(`/api/v1/namespaces/${namespace}-w`)).toBeUndefined();
  expect(await releases.findAt(`/apis/${RBAC}/v1/clusterrolebindings/${namespace}`)).toBeUndefined();
  await releases.event('Warning', 'LeftBehind', 'this Release acts as it');
});

test('A part of Convoy is not pruned', async () => {
  const name = `convoy-controller-${releases.namespace}`;
  const role = { apiVersion: `${RBAC}/v1`, kind: 'ClusterRole', metadata: { name } };
  await releases.create({ source: { inline: sourceOf(role) }, syncPolicy: { prune: { orphaned: true } } });
  await releases.ready('Applied');
  await releases.inline(sourceOf(configMapIn({ wave: 0 }, 'app')));
  await releases.event('Warning', 'LeftBehind', 'a part of Convoy');
  expect(await releases.findAt(`/apis/${RBAC}/v1/clusterroles/${name}`)).toBeDefined();
});
