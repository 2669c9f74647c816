import { hash, sign } from 'node:crypto';
import { LRUCache } from 'lru-cache';
import { SourceError } from '../../engine/source/fetched.ts';
import { WebAgent } from '../../runtime/web/agent.ts';
import { NoResponse } from '../../runtime/web/errors.ts';
import { exchange } from '../../runtime/web/exchange.ts';
import { retryAfterMs } from '../../runtime/web/retryAfter.ts';
import { type SourceCredentials, tlsOf } from './credentials.ts';
import type { FetchOptions } from './remote.ts';

/** A token of an installation lasts an hour. */
const tokens = new LRUCache<string, string>({ max: 1_000, ttl: 50 * 60_000 });

/**
 * Exchanges the key of a GitHub App for a token that git can log in with.
 * @throws SourceError
 */
export async function appLogin(
  repository: URL,
  credentials: SourceCredentials,
  options: FetchOptions,
): Promise<SourceCredentials> {
  const { appId = '', appInstallation, appKey = '', appApi = 'https://api.github.com' } = credentials;
  const tls = tlsOf(credentials);
  const [, owner = '', name = ''] = repository.pathname.replace(/\.git\/?$/, '').split('/');
  const id = hash('sha256', JSON.stringify([appId, appInstallation ?? owner, appKey, appApi, tls]));
  let password = tokens.get(id);
  if (password === undefined) {
    const agent = new WebAgent({ networks: options.networks, tls });
    const api = {
      agent,
      base: appApi.trim().replace(/\/$/, ''),
      jwt: jwtOf(appId.trim(), appKey),
      signal: options.signal,
    };
    try {
      const installation =
        appInstallation?.trim() ?? (await ask(api, 'GET', `/repos/${owner}/${name}/installation`, 'id'));
      password = await ask(
        api,
        'POST',
        `/app/installations/${encodeURIComponent(installation)}/access_tokens`,
        'token',
      );
      tokens.set(id, password);
    } finally {
      await agent.destroy();
    }
  }
  return { username: 'x-access-token', password, ...tls };
}

function jwtOf(appId: string, key: string): string {
  const now = Math.floor(Date.now() / 1000);
  // GitHub allows ten minutes, and its clock may be behind.
  const signed = [
    { alg: 'RS256', typ: 'JWT' },
    { iss: appId, iat: now - 60, exp: now + 480 },
  ]
    .map((part) => Buffer.from(JSON.stringify(part)).toString('base64url'))
    .join('.');
  try {
    return `${signed}.${sign('sha256', Buffer.from(signed), key).toString('base64url')}`;
  } catch (cause) {
    throw new SourceError(
      'githubAppPrivateKey in the Secret is not a private key: use the PEM file of the App',
      { cause },
    );
  }
}

interface Api {
  agent: WebAgent;
  base: string;
  jwt: string;
  signal: AbortSignal;
}

/** @returns one field of the answer */
async function ask(
  { agent, base, jwt, signal }: Api,
  method: 'GET' | 'POST',
  path: string,
  field: string,
): Promise<string> {
  const url = URL.parse(base + path);
  if (url?.protocol !== 'https:')
    throw new SourceError('githubAppBaseURL in the Secret is not an https URL: correct it');
  const headers = {
    authorization: `Bearer ${jwt}`,
    accept: 'application/vnd.github+json',
    'user-agent': 'convoy',
  };
  const failed = (why: string, waitMs?: number): SourceError =>
    new SourceError(`the GitHub App cannot log in: ${why}`, { retryAfterMs: waitMs });
  try {
    const answer = await exchange(agent, { method, url, headers, signal, maxBytes: 4 * 1024 * 1024 });
    const value =
      answer.status < 300
        ? (JSON.parse(answer.body.toString()) as Record<string, unknown>)[field]
        : undefined;
    if (typeof value === 'string' || typeof value === 'number') return String(value);
    throw failed(
      `${url.origin}${url.pathname} answered with status ${answer.status}: check githubAppID, githubAppInstallationID and githubAppPrivateKey in the Secret`,
      retryAfterMs(answer.headers['retry-after']),
    );
  } catch (error) {
    if (error instanceof NoResponse) throw failed(`${error.message}: check the network`);
    throw error instanceof SyntaxError ? failed(`${url.origin} sent no JSON: check githubAppBaseURL`) : error;
  }
}
