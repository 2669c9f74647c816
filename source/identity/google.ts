import { GOOGLE_ACCOUNT, googlePoolOf, NOT_ON_GKE } from '../../engine/identity/trust.ts';
import type { LoginAccount } from './account.ts';
import { ask, lifeOf, lifeUntil } from './exchange.ts';
import { type Issued, LoginError } from './login.ts';

const CLOUD = 'https://www.googleapis.com/auth/cloud-platform';
/** With it, GKE knows a Google account by its address, and not by a number. */
export const EMAIL_SCOPE = 'https://www.googleapis.com/auth/userinfo.email';

/** An access token of the ServiceAccount, or of the Google account that it names. @throws LoginError */
export async function googleToken(account: LoginAccount, ...moreScopes: string[]): Promise<Issued<string>> {
  const issuer = await account.issuer();
  const pool = googlePoolOf(issuer);
  if (pool === undefined)
    throw new LoginError(`${NOT_ON_GKE}, but the issuer of this cluster is ${issuer}: use secretRef`);
  const { token, ...claims } = await account.assertion(pool);
  const [email, scope] = [account.annotations[GOOGLE_ACCOUNT], [CLOUD, ...moreScopes]];
  const own = await ask(account, {
    service: 'Google STS',
    url: 'https://sts.googleapis.com/v1/token',
    claims,
    body: new URLSearchParams({
      grant_type: 'urn:ietf:params:oauth:grant-type:token-exchange',
      audience: `identitynamespace:${pool}:${issuer}`,
      scope: email === undefined ? scope.join(' ') : CLOUD,
      requested_token_type: 'urn:ietf:params:oauth:token-type:access_token',
      subject_token: token,
      subject_token_type: 'urn:ietf:params:oauth:token-type:jwt',
    }),
  });
  const value = own.text('/access_token');
  if (email === undefined) return { value, lifeMs: lifeOf(own.number('/expires_in')) };
  const reply = await ask(account, {
    service: 'Google IAM',
    claims,
    needs: `give it roles/iam.workloadIdentityUser on ${email}`,
    url: `https://iamcredentials.googleapis.com/v1/projects/-/serviceAccounts/${email}:generateAccessToken`,
    headers: { authorization: `Bearer ${value}` },
    body: JSON.stringify({ scope, lifetime: '3600s' }),
  });
  return { value: reply.text('/accessToken'), lifeMs: lifeUntil(Date.parse(reply.text('/expireTime'))) };
}
