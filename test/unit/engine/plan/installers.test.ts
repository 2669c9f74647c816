import { expect, test } from 'vitest';
import { mayInstallTypes } from '../../../../engine/plan/installers.ts';

const object = (apiVersion: string, kind: string, rest = {}) => ({
  apiVersion,
  kind,
  metadata: { name: 'a' },
  ...rest,
});
const RBAC = 'rbac.authorization.k8s.io/v1';
const role = (verb: string, group = 'apiextensions.k8s.io', resource = 'customresourcedefinitions') =>
  object(RBAC, 'ClusterRole', { rules: [{ apiGroups: [group], resources: [resource], verbs: [verb] }] });
const binding = (name: string) => object(RBAC, 'ClusterRoleBinding', { roleRef: { name } });

test.each([
  ['a workload', object('apps/v1', 'Deployment'), false],
  ['the right to read CRDs', role('list'), false],
  ['the right to create pods', role('create', '', 'pods'), false],
  ['a binding to view', binding('view'), false],
  ['the right to create CRDs', role('create'), true],
  ['all rights', role('*', '*', '*'), true],
  ['a binding to cluster-admin', binding('cluster-admin'), true],
  ['a custom resource', object('pkg.crossplane.io/v1', 'Provider'), true],
])('Whether %s may install types', (_, one, expected) => {
  expect(mayInstallTypes([one])).toBe(expected);
});
