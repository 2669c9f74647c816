import { Redaction } from '../../engine/source/redaction.ts';
import { parseChallenge } from './challenge.ts';
import type { RegistryCredentials } from './credentials.ts';
import { RegistryError, remedyFor } from './errors.ts';
import { isLoopback } from './reference.ts';
import type { Answer } from '../../runtime/web/exchange.ts';

export interface AuthorizerOptions {
  /** Host of the registry, for messages. */
  host: string;
  /** Called for each challenge, since credentials may be rotated; undefined for anonymous access. */
  credentials: () => Promise<RegistryCredentials | undefined>;
  /** Requests a token from the token service. */
  fetchToken: (url: URL, headers: Record<string, string>) => Promise<Answer>;
  /** Allows a token service without TLS. */
  plainHttp: boolean;
}

/** Authenticates with one registry: by `Basic`, or by `Bearer` with a token from its token service. */
export class Authorizer {
  readonly #options: AuthorizerOptions;
  #redaction = new Redaction();
  #header: string | undefined;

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
   * @returns the header to repeat the request with
   * @throws RegistryError if authentication is not possible
   */
  async answer(challenge: string): Promise<Record<string, string>> {
    const { scheme = '', parameters = {} } = parseChallenge(challenge) ?? {};
    const credentials = await this.#options.credentials();
    this.#redaction = new Redaction();
    if (credentials !== undefined) this.#hide(credentials);
    if (scheme === 'bearer') this.#header = `Bearer ${await this.#token(parameters, credentials)}`;
    else if (scheme === 'basic') this.#header = basic(this.#needed(credentials));
    else
      throw new RegistryError(
        `registry ${this.#options.host} requires the authentication scheme "${scheme}", but Convoy only supports Bearer and Basic`,
        { status: 401 },
      );
    return this.header;
  }

  #needed(credentials: RegistryCredentials | undefined): RegistryCredentials {
    if (credentials !== undefined) return credentials;
    throw new RegistryError(
      `registry ${this.#options.host} requires a user name and password: add them to its credentials`,
      { status: 401 },
    );
  }

  async #token(
    { realm = '', service, scope }: Readonly<Record<string, string>>,
    credentials: RegistryCredentials | undefined,
  ): Promise<string> {
    const { host, fetchToken } = this.#options;
    const url = this.#realm(realm);
    if (service !== undefined) url.searchParams.set('service', service);
    for (const one of scope?.split(' ') ?? []) url.searchParams.append('scope', one);
    const headers = credentials === undefined ? {} : { authorization: basic(credentials) };
    const { status, body } = await fetchToken(url, { accept: 'application/json', ...headers });
    const from = `registry ${host}: its token service ${url.origin}${url.pathname}`;
    if (status !== 200)
      throw new RegistryError(`${from} failed with status ${status} – ${remedyFor(status)}`, { status });
    const token = tokenIn(body);
    if (token === undefined) throw new RegistryError(`${from} returned no token: see its log`);
    this.#redaction.hide([token]);
    return token;
  }

  #realm(realm: string): URL {
    const url = URL.parse(realm);
    const isSafe = url?.protocol === 'https:' || (url?.protocol === 'http:' && this.#allowsPlain(url.host));
    if (url !== null && isSafe) return url;
    throw new RegistryError(
      `registry ${this.#options.host} names a token service without HTTPS, which is not secure: configure one with HTTPS`,
    );
  }

  #allowsPlain(host: string): boolean {
    return this.#options.plainHttp || isLoopback(host);
  }

  #hide({ username, password }: RegistryCredentials): void {
    this.#redaction.hide([password, `${username}:${password}`]);
  }
}

function basic({ username, password }: RegistryCredentials): string {
  return `Basic ${Buffer.from(`${username}:${password}`).toString('base64')}`;
}

function tokenIn(body: Buffer): string | undefined {
  try {
    const answer = JSON.parse(body.toString('utf8')) as { token?: unknown; access_token?: unknown };
    const token = answer.token ?? answer.access_token;
    return typeof token === 'string' && token !== '' ? token : undefined;
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    return undefined;
  }
}
