import { expect } from 'vitest';
import type { Release } from '../../../../api/release.ts';
import type { ApiAccess } from '../../../controlplane/apiAccess.ts';
import { createNamespace } from '../../../controlplane/fixture.ts';
import { mayDo } from '../../../support/mayDo.ts';
import { readyMessage } from '../../../support/releases.ts';
import type { Releases } from '../fixture.ts';

const RBAC = '/apis/rbac.authorization.k8s.io/v1';

/** The Namespace of the team's Releases. */
export type Place = Pick<Releases, 'cluster' | 'namespace'>;

/** The permissions of a team in its own Namespace. */
const OWN_RIGHTS = [
  { apiGroups: [''], resources: ['configmaps', 'secrets'], verbs: ['*'] },
  { apiGroups: ['batch'], resources: ['jobs'], verbs: ['*'] },
  {
    apiGroups: ['rbac.authorization.k8s.io'],
    resources: ['roles', 'rolebindings'],
    verbs: ['get', 'create', 'patch', 'delete'],
  },
];

/** Creates a ServiceAccount with permissions in its own Namespace, by a RoleBinding of the same name. */
export async function createTenant(
  place: Place,
  name: string,
  rules: readonly object[] = OWN_RIGHTS,
): Promise<void> {
  const { cluster, namespace } = place;
  const accounts = `/api/v1/namespaces/${namespace}/serviceaccounts`;
  await cluster.api.must('POST', accounts, { metadata: { name } });
  await createRole(place, { name, account: name, rules });
}

interface Grant {
  /** Name of the Role and its RoleBinding. */
  name: string;
  account: string;
  rules: readonly object[];
  /** Namespace of the permissions; by default that of the ServiceAccount. */
  where?: string;
}

/** Grants permissions to a ServiceAccount. */
export async function createRole(
  { cluster: { api }, namespace }: Place,
  { name, account, rules, where = namespace }: Grant,
): Promise<void> {
  await api.must('POST', `${RBAC}/namespaces/${where}/roles`, { metadata: { name }, rules });
  await bind({ api, namespace: where }, name, { name: account, namespace });
}

/** Revokes the permissions that `createTenant` granted. */
export async function takeRights({ cluster: { api }, namespace }: Place, name: string): Promise<void> {
  const path = `${RBAC}/namespaces/${namespace}/rolebindings/${name}`;
  const [account] = (await api.must('GET', path))['subjects'] as [{ namespace: string; name: string }];
  await api.must('DELETE', path);
  const user = `system:serviceaccount:${account.namespace}:${account.name}`;
  await expect.poll(() => mayDo(api, user, { verb: 'get', resource: 'configmaps', namespace })).toBe(false);
}

/** Grants them again. */
export async function giveRights({ cluster: { api }, namespace }: Place, name: string): Promise<void> {
  await bind({ api, namespace }, name, { name, namespace });
}

async function bind(
  { api, namespace }: { api: ApiAccess; namespace: string },
  name: string,
  account: { name: string; namespace: string },
): Promise<void> {
  await api.must('POST', `${RBAC}/namespaces/${namespace}/rolebindings`, {
    metadata: { name },
    roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'Role', name },
    subjects: [{ kind: 'ServiceAccount', ...account }],
  });
}

/** The Namespace of another tenant, with a ConfigMap and a Secret `theirs`. */
export async function createVictim({ cluster: { api } }: Place): Promise<string> {
  const victim = await createNamespace(api);
  const metadata = { name: 'theirs' };
  await api.must('POST', `/api/v1/namespaces/${victim}/configmaps`, { metadata, data: { key: 'theirs' } });
  await api.must('POST', `/api/v1/namespaces/${victim}/secrets`, { metadata, stringData: { key: 'hidden' } });
  return victim;
}

/** The message of a Release that is rejected for this reason. */
export async function refusal(releases: Releases, reason: string, name?: string): Promise<string> {
  const release: Release = await releases.ready(reason, name);
  return readyMessage(release);
}
