// Which exchange gives the login for a registry or a cluster. The code of a provider is loaded when it is first used.
import type { Kubeconfig } from '../../api/cluster.ts';
import { eksClusterOf, regionOfRegistry } from '../../engine/identity/hosts.ts';
import { audienceFor } from '../../engine/identity/trust.ts';
import type { RegistryCredentials } from '../registry/credentials.ts';
import { type LoginAccount, TOKEN_LIFE_MS } from './account.ts';
import { Login } from './login.ts';

/** @param host one that `problemOfRegistry` has accepted for the provider */
export function registryLogin(account: LoginAccount, host: string): Login<RegistryCredentials> {
  return new Login<RegistryCredentials>(account, ['registry', host], async () => {
    if (account.provider === 'AWS')
      return await (await import('./aws.ts')).ecrLogin(account, regionOfRegistry(host) ?? '');
    if (account.provider === 'Azure') return await (await import('./azure.ts')).acrLogin(account, host);
    const { value: password, lifeMs } = await (await import('./google.ts')).googleToken(account);
    return { value: { username: 'oauth2accesstoken', password }, lifeMs };
  });
}

/** The bearer token for a server that `problemOfServer` has accepted. */
export function clusterLogin(account: LoginAccount, { server = '', identity }: Kubeconfig): Login<string> {
  return new Login(account, ['cluster', server, identity?.cluster], async () => {
    const eks = eksClusterOf(identity?.cluster);
    if (eks !== undefined) return await (await import('./aws.ts')).eksLogin(account, eks);
    if (account.provider === 'Azure')
      return await (await import('./azure.ts')).entraToken(account, 'cluster');
    if (account.provider === 'Kubernetes')
      return { value: (await account.assertion(audienceFor(server))).token, lifeMs: TOKEN_LIFE_MS };
    const { googleToken, EMAIL_SCOPE } = await import('./google.ts');
    return await googleToken(account, EMAIL_SCOPE);
  });
}
