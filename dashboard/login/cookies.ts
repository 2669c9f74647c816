// All state of a login is in encrypted cookies, so replicas share nothing but the key. No cookie has a token of the provider.
import { hash, randomUUID } from 'node:crypto';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { EncryptJWT, errors, jwtDecrypt, type JWTPayload } from 'jose';
import type { DashboardSettings } from '../../api/dashboard.ts';
import type { Checks, Person } from './provider.ts';

const LOGIN = '__Host-convoy';
const LOGIN_SECONDS = 3_600;
/** The time that a person has at the provider. */
const PENDING_SECONDS = 600;
const HEADER = { alg: 'dir', enc: 'A256GCM' };

/** Its groups are only the listed ones. */
export interface Login extends Person {
  id: string;
  /** In milliseconds since the epoch. */
  endsAt: number;
}

/** A login that has begun, and the page that it leads to. */
interface Pending extends Checks {
  path: string;
}

type Sent = Pick<IncomingMessage, 'headers'>;
type Answer = Pick<ServerResponse, 'appendHeader'>;

/** Names of groups can be long, and a cookie has 4 KB. */
const shortId = (text: string): string => hash('sha256', text, 'base64url').slice(0, 8);
/** Each tab that logs in has its own cookie. */
const pendingName = (state: string): string => `${LOGIN}-${shortId(state)}`;

export class Cookies {
  readonly #key: Uint8Array;
  readonly #settings: Pick<DashboardSettings, 'issuer' | 'groups'>;

  constructor(key: Uint8Array, settings: Pick<DashboardSettings, 'issuer' | 'groups'>) {
    this.#key = key;
    this.#settings = settings;
  }

  async writeLogin(response: Answer, { name, groups }: Person, seconds = LOGIN_SECONDS): Promise<void> {
    await this.#write(
      response,
      LOGIN,
      { name, groups: groups.map(shortId).join(), jti: randomUUID() },
      seconds,
    );
  }

  /** A login that has expired, or whose groups are no longer listed, is `absent`. */
  async readLogin(request: Sent): Promise<Login | 'absent' | 'invalid'> {
    const read = await this.#read<{ name: string; groups: string; exp: number; jti?: string }>(
      request,
      LOGIN,
    );
    if (typeof read === 'string') return read;
    const ids = new Set(read.groups.split(','));
    const groups = this.#settings.groups.filter((group) => ids.has(shortId(group)));
    const { name, exp, jti: id = `${exp} ${name}` } = read;
    return groups.length === 0 ? 'absent' : { id, name, groups, endsAt: exp * 1000 };
  }

  clearLogin(response: Answer): void {
    setCookie(response, LOGIN, '', 0);
  }

  async writePending(response: Answer, pending: Pending): Promise<void> {
    await this.#write(response, pendingName(pending.state), { ...pending }, PENDING_SECONDS);
  }

  async takePending(request: Sent, response: Answer, state: string): Promise<Pending | undefined> {
    setCookie(response, pendingName(state), '', 0);
    const read = await this.#read<Pending>(request, pendingName(state));
    return typeof read === 'string' ? undefined : read;
  }

  async #write(response: Answer, name: string, content: JWTPayload, seconds: number): Promise<void> {
    const token = new EncryptJWT(content)
      .setProtectedHeader(HEADER)
      .setIssuer(this.#settings.issuer)
      .setAudience(name)
      .setExpirationTime(`${seconds}s`);
    setCookie(response, name, await token.encrypt(this.#key), seconds);
  }

  async #read<Content>({ headers }: Sent, name: string): Promise<Content | 'absent' | 'invalid'> {
    const value = headers.cookie
      ?.split(/; */)
      .find((one) => one.startsWith(`${name}=`))
      ?.slice(name.length + 1);
    if (value === undefined) return 'absent';
    const expected = {
      audience: name,
      issuer: this.#settings.issuer,
      keyManagementAlgorithms: [HEADER.alg],
      contentEncryptionAlgorithms: [HEADER.enc],
    };
    try {
      return (await jwtDecrypt<Content>(value, this.#key, expected)).payload;
    } catch (error) {
      return error instanceof errors.JWTExpired ? 'absent' : 'invalid';
    }
  }
}

function setCookie(response: Answer, name: string, value: string, seconds: number): void {
  response.appendHeader(
    'set-cookie',
    `${name}=${value}; Max-Age=${seconds}; Path=/; Secure; HttpOnly; SameSite=Lax`,
  );
}
