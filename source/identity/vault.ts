import { audienceFor } from '../../engine/identity/trust.ts';
import type { LoginAccount } from './account.ts';
import { ask, lifeOf } from './exchange.ts';
import type { Issued } from './login.ts';

export interface VaultRole {
  address: string;
  /** Of the method `jwt` or `kubernetes`, which take the same request. */
  mount: string;
  role: string;
  ca: string | undefined;
}

/** @throws LoginError */
export async function vaultToken(
  account: LoginAccount,
  { address, mount, role, ca }: VaultRole,
): Promise<Issued<string>> {
  const { token: jwt, ...claims } = await account.assertion(audienceFor(address));
  const reply = await ask(account, {
    ...{
      service: 'Vault',
      url: `${address}/v1/auth/${mount}/login`,
      body: JSON.stringify({ role, jwt }),
      claims,
      ca,
    },
    needs: `have them in the role ${role} of auth/${mount}`,
  });
  // 0 means that it does not expire.
  return {
    value: reply.text('/auth/client_token'),
    lifeMs: lifeOf(reply.number('/auth/lease_duration') || NaN),
  };
}
