import { groupKindOf, groupOf, type KubeObject } from '../../api/object.ts';
import { isBuiltInGroup } from '../objects/builtIn.ts';
import { listAt } from '../objects/podSpec.ts';
import { textAt } from '../objects/pointer.ts';

const ROLE = 'rbac.authorization.k8s.io/ClusterRole';

/**
 * Whether these objects may make the cluster serve types that none of them defines: they give a program the right to write CRDs, or one
 * is a custom resource, which can ask an operator for anything.
 */
export function mayInstallTypes(objects: readonly KubeObject[]): boolean {
  return objects.some((object) => {
    if (groupKindOf(object) === ROLE) return listAt(object, ['rules']).some(writesDefinitions);
    if (groupKindOf(object) === `${ROLE}Binding`) return textAt(object, '/roleRef/name') === 'cluster-admin';
    return object.kind === 'APIService' || !isBuiltInGroup(groupOf(object.apiVersion));
  });
}

function writesDefinitions(rule: unknown): boolean {
  const allows = (field: string, ...names: unknown[]): boolean =>
    listAt(rule, [field]).some((name) => name === '*' || names.includes(name));
  return (
    allows('apiGroups', 'apiextensions.k8s.io') &&
    allows('resources', 'customresourcedefinitions') &&
    allows('verbs', 'create', 'patch')
  );
}
