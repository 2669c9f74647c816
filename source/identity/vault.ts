import { audienceFor } from '../../engine/identity/trust.ts';
import type { LoginAccount } from './account.ts';
import { ask, lifeOf } from './exchange.ts';
import type { Issued } from './login.ts';

export interface VaultRole {
  address: string;
  /** Of the method `jwt` or `kubernetes`, which take the same request. */
  mount: string;
  role: string;
  namespace: string | undefined;
  ca: string | undefined;
}

/** @throws LoginError */
export async function vaultToken(
  account: LoginAccount,
  { address, mount, role, namespace, ca }: VaultRole,
): Promise<Issued<string>> {
  const { token: jwt, ...claims } = await account.assertion(audienceFor(address));
  const api = [address, 'v1', namespace, 'auth'].filter(Boolean).join('/');
  const vault = { service: 'Vault', claims, ca };
  const reply = await ask(account, {
    ...vault,
    url: `${api}/${mount}/login`,
    body: JSON.stringify({ role, jwt }),
    needs: `have them in the role ${role} of auth/${mount}`,
  });
  const value = reply.text('/auth/client_token');
  // A token that cannot be revoked now ends with its lease, and no Release is to fail for that.
  const revoke = async (): Promise<void> => {
    const headers = { 'x-vault-token': value };
    await Promise.allSettled([
      ask(account, { ...vault, url: `${api}/token/revoke-self`, headers, body: '{}' }),
    ]);
  };
  // 0 means that it does not expire.
  return { value, revoke, lifeMs: lifeOf(reply.number('/auth/lease_duration') || NaN) };
}
