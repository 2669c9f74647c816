import { storeKey } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import type { Services } from './services.ts';

/**
 * The services of a Release that acts as a ServiceAccount of its namespace. Its objects and
 * its source are read and written as `system:serviceaccount:NAMESPACE:NAME`, by impersonation. Its own status, inventory, renders and
 * events, and all watches, keep the identity of the controller.
 * @param services for its cluster, with the identity of the controller
 * @param byDefault ServiceAccount for a Release without `spec.serviceAccountName`
 */
export function actingFor(
  { metadata, spec }: Pick<Release, 'metadata'> & { spec: Pick<Release['spec'], 'serviceAccountName'> },
  services: Services,
  byDefault: string | undefined,
): Services {
  const name = spec.serviceAccountName ?? byDefault;
  // A command acts as its user.
  if (name === undefined || services.command !== undefined) return services;
  const { namespace = '' } = metadata;
  const user = { user: `system:serviceaccount:${namespace}:${name}` };
  const actor = { namespace, name, release: storeKey({ metadata }) };
  const { target, sourceReader, accounts, homeAccounts } = services;
  const client = target.client.as(user, () => accounts.require(actor));
  return {
    ...services,
    actsAs: { ...user, client },
    target: { ...target, client },
    sourceReader: sourceReader.as(user, () => homeAccounts.require(actor)),
  };
}
