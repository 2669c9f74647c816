import pMap from 'p-map';
import { RESOURCES } from '../../api/group.ts';
import { DEFAULTS } from '../../api/limits.ts';
import { serviceAccountUser } from '../../api/ownership.ts';
import type { Release } from '../../api/release.ts';
import { firstLines } from '../../api/text.ts';
import { readInventory } from '../../client/session/inventory.ts';
import type { Session } from '../../client/session/session.ts';
import type { InstallSettings } from '../../engine/installation/installation.ts';
import { Discovery } from '../../kube/discovery/discovery.ts';
import { hasRight } from '../../kube/reviews.ts';
import { isForbidden, unless } from '../../kube/transport/errors.ts';

/** A warning about the Releases of `--local` that the controller takes over, and whose ServiceAccount may not write their objects. */
export async function unservedWarning(
  session: Session,
  { isNamespaced, namespace }: InstallSettings,
): Promise<string[]> {
  const all = await session.client
    .listAll<Release>(RESOURCES.Release, isNamespaced ? { namespace } : {})
    .catch(unless(isForbidden));
  const discovery = new Discovery(session.transport);
  const local = all?.items.filter(({ status }) => status?.local !== undefined) ?? [];
  const needs = await pMap(
    local,
    async (release) => ({ release, grant: await lackedGrant(session, discovery, release) }),
    { concurrency: 8 },
  );
  const teams = Map.groupBy(
    needs.filter(({ grant }) => grant !== undefined),
    ({ release }) => release.metadata.namespace ?? '',
  );
  if (teams.size === 0) return [];
  return [
    'Warning: the controller takes over these Releases of --local, and lacks the rights for their objects. The objects keep running,',
    'but nobody can deploy until you grant the rights. Then their pipelines have to drop --local.',
    ...[...teams].flatMap(([team, own]) => {
      const grant = own.some((one) => one.grant === 'cluster-admin') ? 'cluster-admin' : 'edit';
      const accounts = new Set(
        own.map(({ release }) => release.spec.serviceAccountName ?? DEFAULTS.serviceAccountName),
      );
      const remedyFor = (account: string): string =>
        account === DEFAULTS.serviceAccountName
          ? [`kubectl convoy install --team ${team}`, '--grant', grant].join(' ')
          : `give the ServiceAccount ${account} the role ${grant}`;
      return [
        `  in ${team}: ${firstLines(own, 10, ({ release }) => release.metadata.name).join(', ')}`,
        ...Array.from(accounts, (one) => `    ${remedyFor(one)}`),
      ];
    }),
  ];
}

/** Asks for one object of each kind and namespace. If you may not ask, the right counts as lacking. */
async function lackedGrant(
  session: Session,
  discovery: Discovery,
  release: Release,
): Promise<'edit' | 'cluster-admin' | undefined> {
  const inventory = await readInventory(session, release);
  const places = Map.groupBy(
    'unreadable' in inventory ? [] : inventory,
    ({ group, kind, namespace }) => `${group} ${kind} ${namespace}`,
  );
  const client = session.client.as({ user: serviceAccountUser(release) });
  let grant: 'edit' | undefined;
  for (const { group, kind, namespace } of places.values().flatMap((alike) => alike.slice(0, 1))) {
    const resource = (await discovery.resourceFor(group, kind))?.plural ?? '';
    if (
      (await hasRight(client, { group, resource, namespace, verb: 'patch' }).catch(unless(isForbidden))) ===
      true
    )
      continue;
    if (namespace !== release.metadata.namespace || group === 'rbac.authorization.k8s.io')
      return 'cluster-admin';
    grant = 'edit';
  }
  return grant;
}
