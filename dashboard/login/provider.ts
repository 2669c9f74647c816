// The code flow of OpenID Connect, with PKCE, state and nonce.
import { LRUCache } from 'lru-cache';
import * as oidc from 'openid-client';
import type { DashboardSettings } from '../../api/dashboard.ts';
import { WebAgent } from '../../runtime/web/agent.ts';
import { exchange, headerOf } from '../../runtime/web/exchange.ts';
import { Notice } from './notice.ts';
import type { Client } from './secrets.ts';
import { isMap } from '../../engine/objects/value.ts';

export const CALLBACK = '/auth/callback';

const TIMEOUT_MS = 10_000;
const MAX_ANSWER = 1024 * 1024;
const MAX_NAME = 200;
/** Short, so that a new client secret counts soon, and a provider that is down is noticed before the redirect. */
const DISCOVERED_MS = 5_000;

/** `groups` is not in the standard, and a provider may refuse a scope that it does not know. */
const SCOPES = ['openid', 'email', 'profile', 'groups'];

export interface Person {
  name: string;
  groups: readonly string[];
}

export type Checks = Record<'state' | 'nonce' | 'verifier', string>;

export class Provider {
  readonly #settings: DashboardSettings;
  readonly #agent = new WebAgent();
  readonly #discovered: LRUCache<string, oidc.Configuration>;

  constructor(settings: DashboardSettings, readClient: () => Promise<Client>) {
    this.#settings = settings;
    this.#discovered = new LRUCache({
      max: 1,
      ttl: DISCOVERED_MS,
      fetchMethod: async (issuer) => {
        const { id, secret } = await readClient();
        return await oidc
          .discovery(new URL(issuer), id, secret, authenticating(secret), { [oidc.customFetch]: this.#fetch })
          .catch(unavailable);
      },
    });
  }

  /** @returns where to send the browser, and what its return is compared with @throws Notice */
  async begin(): Promise<{ url: URL; checks: Checks }> {
    const { url, issuer, scopes } = this.#settings;
    const config = await this.#discovered.forceFetch(issuer);
    const { scopes_supported: known = SCOPES } = config.serverMetadata();
    const wanted =
      scopes?.split(/[\s,]+/) ?? SCOPES.filter((scope) => scope !== 'groups' || known.includes(scope));
    const checks = {
      state: oidc.randomState(),
      nonce: oidc.randomNonce(),
      verifier: oidc.randomPKCECodeVerifier(),
    };
    const parameters = {
      redirect_uri: url + CALLBACK,
      scope: [...new Set(['openid', ...wanted])].join(' '),
      state: checks.state,
      nonce: checks.nonce,
      code_challenge: await oidc.calculatePKCECodeChallenge(checks.verifier),
      code_challenge_method: 'S256',
    };
    return { checks, url: oidc.buildAuthorizationUrl(config, parameters) };
  }

  /** @returns the person, with all groups that the provider has sent @throws Notice */
  async end(returned: URL, { state, nonce, verifier }: Checks): Promise<Person> {
    const { issuer, nameClaim = 'email', groupsClaim = 'groups' } = this.#settings;
    const config = await this.#discovered.forceFetch(issuer);
    const tokens = await oidc
      .authorizationCodeGrant(config, returned, {
        expectedState: state,
        expectedNonce: nonce,
        pkceCodeVerifier: verifier,
      })
      .catch(refused);
    const own: Partial<oidc.IDToken> = tokens.claims() ?? {};
    // Some providers keep their ID tokens small.
    const asksMore =
      !(nameClaim in own && (groupsClaim in own || '_claim_names' in own)) &&
      config.serverMetadata().userinfo_endpoint !== undefined;
    const more = asksMore
      ? await oidc.fetchUserInfo(config, tokens.access_token, own.sub ?? '').catch(refused)
      : {};
    return readPerson({ ...more, ...own }, nameClaim, groupsClaim);
  }

  async close(): Promise<void> {
    await this.#agent.destroy();
  }

  /** Uses the proxy and the certificate authorities of the installation. */
  readonly #fetch: oidc.CustomFetch = async (url, { method, headers, body }) => {
    const answer = await exchange(this.#agent, {
      url: new URL(url),
      headers,
      signal: AbortSignal.timeout(TIMEOUT_MS),
      maxBytes: MAX_ANSWER,
      method: method === 'POST' ? 'POST' : 'GET',
      ...(body instanceof URLSearchParams && { body: Buffer.from(body.toString()) }),
    });
    return new Response(answer.body.toString(), {
      status: answer.status,
      headers: { 'content-type': headerOf(answer, 'content-type') ?? '' },
    });
  };
}

/** Basic is the default of the standard. The library would also encode `-` and `_` in it, which some providers do not decode. */
function authenticating(secret: string): oidc.ClientAuth {
  return (server, client, body, headers) => {
    if (server.token_endpoint_auth_methods_supported?.includes('client_secret_post') === true)
      oidc.ClientSecretPost(secret)(server, client, body, headers);
    else
      headers.set(
        'authorization',
        `Basic ${btoa([client.client_id, secret].map(encodeURIComponent).join(':'))}`,
      );
  };
}

/** By the rules of Kubernetes. */
function readPerson(claims: Record<string, unknown>, nameClaim: string, groupsClaim: string): Person {
  const { [nameClaim]: name, [groupsClaim]: groups, email_verified: isVerified } = claims;
  if (nameClaim === 'email' && isVerified !== undefined && isVerified !== true && isVerified !== 'true')
    throw new Notice(
      403,
      'Your email address is not verified',
      'Verify it at your provider, and log in again.\nAn administrator can name people by another claim with --oidc-name-claim.',
    );
  if (typeof name !== 'string' || !/^\P{Cc}+$/u.test(name.trim()) || name.length > MAX_NAME)
    throw new Notice(
      403,
      'Your provider has not sent your name',
      `The dashboard needs the claim ${nameClaim}, and has got ${Object.keys(claims).join(', ')}.\nAn administrator can choose another claim with --oidc-name-claim.`,
    );
  const elsewhere = claims['_claim_names'];
  if (
    groups === undefined &&
    ((isMap(elsewhere) && groupsClaim in elsewhere) || claims['hasgroups'] === true)
  )
    throw new Notice(
      403,
      'You are in too many groups',
      'Your provider has sent a link in place of them, which the dashboard does not follow.\nAsk an administrator to let it send only the groups that are assigned to this application.',
    );
  return { name: name.trim(), groups: [groups].flat().filter((group) => typeof group === 'string') };
}

function refused(error: unknown): never {
  if (!(error instanceof oidc.AuthorizationResponseError || error instanceof oidc.ResponseBodyError))
    return unavailable(error);
  const said = [error.error, error.error_description ?? []].flat().join(': ').slice(0, 300);
  throw new Notice(
    403,
    'Your provider has refused the login',
    `It says: ${said}\nTry again. If this stays, ask an administrator to check the client and its scopes.`,
  );
}

/** The errors of the library carry the answer with its tokens, so only their messages are logged. */
function unavailable(error: unknown): never {
  const why = [error, error instanceof Error ? error.cause : undefined].flatMap((one) =>
    one instanceof Error ? one.message : [],
  );
  const advice =
    'It does not answer, or its answer is not valid. Try again in a moment.\nMeanwhile, kubectl convoy dashboard shows the same page with your kubeconfig.';
  throw new Notice(502, 'The login provider is not available', advice, why.join(': '));
}
