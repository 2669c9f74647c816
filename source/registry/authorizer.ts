import { Redaction } from '../../engine/source/redaction.ts';
import { parseChallenge } from './challenge.ts';
import type { RegistryCredentials } from './credentials.ts';
import { RegistryError, remedyFor } from './errors.ts';
import { isLoopback } from './reference.ts';
import type { Answer } from '../../runtime/web/exchange.ts';
import { retryAfterMs } from '../../runtime/web/retryAfter.ts';
import { jsonObjectIn } from '../../api/json.ts';

type Login = Extract<RegistryCredentials, { username: string }>;

export interface AuthorizerOptions {
  /** Host of the registry, for messages. */
  host: string;
  /** Called for each challenge, since credentials may be rotated; undefined for anonymous access. */
  credentials: () => Promise<RegistryCredentials | undefined>;
  /** Requests a token from the token service; with a form, by POST. */
  fetchToken: (url: URL, headers: Record<string, string>, form?: URLSearchParams) => Promise<Answer>;
  /** Allows a token service without TLS. */
  plainHttp: boolean;
  /** The one origin that a token service may have. */
  onlyRealm?: string | undefined;
}

/** Authenticates with one registry: by `Basic`, or by `Bearer` with a token from its token service. */
export class Authorizer {
  readonly #options: AuthorizerOptions;
  #redaction = new Redaction();
  #header: string | undefined;
  /** Whether there were no credentials for the last challenge. */
  isAnonymous = false;

  constructor(options: AuthorizerOptions) {
    this.#options = options;
  }

  /** The Authorization header from the last challenge; empty before the first one. */
  get header(): Record<string, string> {
    return this.#header === undefined ? {} : { authorization: this.#header };
  }

  /** Removes the credentials from a text of the registry. */
  redact(text: string): string {
    return this.#redaction.apply(text);
  }

  /**
   * Answers a challenge.
   * @param challenge value of `WWW-Authenticate`
   * @param scope what the request needs, if the challenge does not say so
   * @returns the header to repeat the request with
   * @throws RegistryError if authentication is not possible
   */
  async answer(challenge: string, scope: string): Promise<Record<string, string>> {
    const { scheme = '', parameters = {} } = parseChallenge(challenge) ?? {};
    const credentials = await this.#options.credentials();
    this.isAnonymous = credentials === undefined;
    this.#redaction = new Redaction();
    if (credentials !== undefined) this.#hide(credentials);
    if (scheme === 'bearer')
      this.#header = `Bearer ${await this.#token({ scope, ...parameters }, credentials)}`;
    else if (scheme === 'basic') this.#header = basic(this.#needed(credentials));
    else
      throw new RegistryError(
        `registry ${this.#options.host} requires the authentication scheme "${scheme}", but Convoy only supports Bearer and Basic`,
        { status: 401 },
      );
    return this.header;
  }

  #needed(credentials: RegistryCredentials | undefined): Login {
    if (credentials !== undefined && 'username' in credentials) return credentials;
    throw new RegistryError(
      `registry ${this.#options.host} requires a user name and password: add them to its credentials`,
      { status: 401 },
    );
  }

  async #token(
    { realm = '', service, scope }: Readonly<Record<string, string>>,
    credentials: RegistryCredentials | undefined,
  ): Promise<string> {
    const url = this.#realm(realm);
    const from = `registry ${this.#options.host}: its token service ${url.origin}${url.pathname}`;
    const query = new URLSearchParams(service === undefined ? {} : { service });
    for (const one of scope?.split(' ') ?? []) query.append('scope', one);
    const { status, headers, body } = await this.#ask(url, query, credentials);
    if (status !== 200)
      throw new RegistryError(
        `${from} failed with status ${status} – ${remedyFor(status, '', { isAnonymous: credentials === undefined })}`,
        {
          status,
          retryAfterMs: retryAfterMs(headers['retry-after']),
        },
      );
    const token = tokenIn(body);
    if (token === undefined) throw new RegistryError(`${from} returned no token: see its log`);
    this.#redaction.hide([token]);
    return token;
  }

  async #ask(
    url: URL,
    query: URLSearchParams,
    credentials: RegistryCredentials | undefined,
  ): Promise<Answer> {
    const { fetchToken } = this.#options;
    const accept = 'application/json';
    if (credentials !== undefined && 'identityToken' in credentials) {
      const form = new URLSearchParams({
        grant_type: 'refresh_token',
        refresh_token: credentials.identityToken,
        client_id: 'convoy',
        service: query.get('service') ?? '',
        scope: query.getAll('scope').join(' '),
      });
      return await fetchToken(url, { accept, 'content-type': 'application/x-www-form-urlencoded' }, form);
    }
    for (const [name, value] of query) url.searchParams.append(name, value);
    return await fetchToken(url, { accept, ...(credentials && { authorization: basic(credentials) }) });
  }

  #realm(realm: string): URL {
    const url = URL.parse(realm);
    const { host, onlyRealm } = this.#options;
    if (onlyRealm !== undefined && url?.origin !== onlyRealm)
      throw new RegistryError(
        `registry ${host} names a token service on another host, which must not get the login of an identity: use secretRef`,
      );
    const isSafe = url?.protocol === 'https:' || (url?.protocol === 'http:' && this.#allowsPlain(url.host));
    if (url !== null && isSafe) return url;
    throw new RegistryError(
      `registry ${this.#options.host} names a token service without HTTPS, which is not secure: configure one with HTTPS`,
    );
  }

  #allowsPlain(host: string): boolean {
    return this.#options.plainHttp || isLoopback(host);
  }

  #hide(credentials: RegistryCredentials): void {
    if ('identityToken' in credentials) this.#redaction.hide([credentials.identityToken]);
    else this.#redaction.hide([credentials.password, `${credentials.username}:${credentials.password}`]);
  }
}

function basic({ username, password }: Login): string {
  return `Basic ${Buffer.from(`${username}:${password}`).toString('base64')}`;
}

function tokenIn(body: Buffer): string | undefined {
  const answer = jsonObjectIn(body.toString());
  return [answer?.['token'], answer?.['access_token']]
    .filter((one) => typeof one === 'string')
    .find((one) => one !== '');
}
