import type { KubeObject } from '../../api/object.ts';
import type {
  RbacV1Subject,
  V1ResourceRule,
  V1RoleRef,
  V1SubjectRulesReviewStatus,
  Wire,
} from '../../api/wire.ts';
import type { KubeClient } from '../../kube/client.ts';
import { review } from '../../kube/reviews.ts';

/** A rule of a Role. */
export type Rule = Wire<V1ResourceRule>;

/** Asks the API server what a ServiceAccount may do in its namespace. You need the right to impersonate it. */
export async function rulesOf(client: KubeClient, namespace: string, account: string): Promise<Rule[]> {
  const its = client.as({
    user: `system:serviceaccount:${namespace}:${account}`,
    groups: ['system:serviceaccounts', `system:serviceaccounts:${namespace}`, 'system:authenticated'],
  });
  const status = await review<Wire<V1SubjectRulesReviewStatus>>(its, 'SelfSubjectRulesReview', { namespace });
  return status.resourceRules ?? [];
}

/** Returns the rights of a ServiceAccount in the manifests that it does not have, such as `list jobs.batch`. */
export function missingRights(
  rights: readonly Rule[],
  access: readonly KubeObject[],
  account: string,
): string[] {
  const roles = new Set(
    access.flatMap(({ subjects = [], roleRef }) =>
      (subjects as Wire<RbacV1Subject>[]).some(({ name }) => name === account)
        ? [(roleRef as Wire<V1RoleRef>).name]
        : [],
    ),
  );
  const wanted = access.flatMap(({ kind, metadata, rules = [] }) =>
    kind.endsWith('Role') && roles.has(metadata.name) ? (rules as Rule[]) : [],
  );
  const missing = wanted.flatMap(({ verbs, apiGroups = [], resources = [], resourceNames = [''] }) =>
    apiGroups.flatMap((group) =>
      resources.flatMap((resource) =>
        verbs
          .filter((verb) => resourceNames.some((name) => !isAllowed(rights, { group, resource, verb, name })))
          .map((verb) => `${verb} ${resource}${group === '' ? '' : `.${group}`}`),
      ),
    ),
  );
  return [...new Set(missing)];
}

interface Right {
  group: string;
  resource: string;
  verb: string;
  /** Empty for all objects. */
  name: string;
}

function isAllowed(rights: readonly Rule[], { group, resource, verb, name }: Right): boolean {
  const has = (values: readonly string[] = [], value: string): boolean =>
    values.includes('*') || values.includes(value);
  return rights.some(
    ({ verbs, apiGroups, resources, resourceNames = [] }) =>
      has(verbs, verb) &&
      has(apiGroups, group) &&
      has(resources, resource) &&
      (resourceNames.length === 0 || resourceNames.includes(name)),
  );
}
