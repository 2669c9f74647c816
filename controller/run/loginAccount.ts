import type { Identity } from '../../api/identity.ts';
import { storeKey } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import type { ReleaseSet } from '../../api/set.ts';
import { SourceError } from '../../engine/source/fetched.ts';
import { UnknownUser } from '../../kube/refusal.ts';
import { LoginAccount } from '../../source/identity/account.ts';
import { unreadable } from '../../source/read/unreadable.ts';
import type { Options } from '../options.ts';
import { actingFor } from './actingFor.ts';
import type { Services } from './services.ts';

/** @param services those of the cluster of the controller @throws SourceError */
export async function loginAccountOf(
  owner: Release | ReleaseSet,
  { provider, serviceAccountName }: Identity,
  services: Services,
  {
    defaultServiceAccount,
    sourceNetworks: networks,
  }: Pick<Options, 'defaultServiceAccount' | 'sourceNetworks'>,
): Promise<LoginAccount> {
  const acting = owner.spec.serviceAccountName ?? defaultServiceAccount;
  if (acting === undefined)
    throw new SourceError(
      'an identity is not requested with the rights of the controller (--act-as-controller): set spec.serviceAccountName',
    );
  const [name, namespace = ''] = [serviceAccountName ?? acting, owner.metadata.namespace];
  const live = await services.homeAccounts
    .read({ namespace, name, release: storeKey(owner) })
    .catch((error: unknown) => {
      if (!(error instanceof UnknownUser))
        throw unreadable(error, `the ServiceAccount ${name} in ${namespace}`);
      throw new SourceError(
        `the ServiceAccount ${name} in ${namespace} (from identity) does not exist: create it, or correct the name`,
      );
    });
  const { sourceReader: client } = actingFor(owner, services, defaultServiceAccount);
  return new LoginAccount({
    provider,
    live,
    acting: { name: acting, client },
    transport: services.transport,
    networks,
  });
}
