import { AZURE_AUDIENCE, AZURE_CLIENT, AZURE_TENANT } from '../../engine/identity/trust.ts';
import type { RegistryCredentials } from '../registry/credentials.ts';
import type { Assertion, LoginAccount } from './account.ts';
import { ask, lifeOf } from './exchange.ts';
import type { Issued } from './login.ts';

export const ENTRA = 'https://login.microsoftonline.com';

const SCOPES = {
  registry: 'https://containerregistry.azure.net/.default',
  keys: 'https://vault.azure.net/.default',
  // The id of AKS is the same in all tenants.
  cluster: '6dae42f8-4368-4678-94ff-3960e28e3630/.default',
};

/** An access token of the client that the ServiceAccount names. @throws LoginError */
export async function entraToken(
  account: LoginAccount,
  use: keyof typeof SCOPES,
): Promise<Issued<string> & { assertion: Assertion }> {
  const assertion = await account.assertion(AZURE_AUDIENCE);
  const { [AZURE_CLIENT]: client = '', [AZURE_TENANT]: tenant = '' } = account.annotations;
  const reply = await ask(account, {
    service: 'Microsoft Entra',
    url: `${ENTRA}/${tenant}/oauth2/v2.0/token`,
    claims: assertion,
    needs: `have these as a federated credential of the client ${client}`,
    body: new URLSearchParams({
      grant_type: 'client_credentials',
      client_id: client,
      scope: SCOPES[use],
      client_assertion_type: 'urn:ietf:params:oauth:client-assertion-type:jwt-bearer',
      client_assertion: assertion.token,
    }),
  });
  return { value: reply.text('/access_token'), lifeMs: lifeOf(reply.number('/expires_in')), assertion };
}

/** @throws LoginError */
export async function acrLogin(account: LoginAccount, host: string): Promise<Issued<RegistryCredentials>> {
  const { value, lifeMs, assertion } = await entraToken(account, 'registry');
  const tenant = account.annotations[AZURE_TENANT] ?? '';
  const reply = await ask(account, {
    service: `the registry ${host}`,
    url: `https://${host}/oauth2/exchange`,
    claims: assertion,
    needs: 'its client needs the role AcrPull, or with ABAC Container Registry Repository Reader',
    body: new URLSearchParams({ grant_type: 'access_token', service: host, tenant, access_token: value }),
  });
  return { value: { identityToken: reply.text('/refresh_token') }, lifeMs };
}
