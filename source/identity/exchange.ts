import { jsonObjectIn } from '../../api/json.ts';
import { type Claims, trustText } from '../../engine/identity/trust.ts';
import { valueAt } from '../../engine/objects/pointer.ts';
import { WebAgent } from '../../runtime/web/agent.ts';
import { NoResponse } from '../../runtime/web/errors.ts';
import { type Answer, exchange } from '../../runtime/web/exchange.ts';
import type { LoginAccount } from './account.ts';
import { LoginError } from './login.ts';

export interface Question {
  /** For messages, such as `AWS STS`. */
  service: string;
  url: string;
  headers?: Record<string, string>;
  /** A form, or JSON. */
  body: URLSearchParams | string;
  /** Of the token that the login began with. */
  claims: Claims;
  /** What else the service may lack. */
  needs?: string;
  ca?: string | undefined;
}

/** The answer of a login server, whose fields have JSON pointers, or the names of XML elements. */
export interface Reply {
  /** @throws LoginError if it is missing */
  text: (field: string) => string;
  /** NaN if it is missing. */
  number: (field: string) => number;
}

const TIMEOUT_MS = 20_000;
const MAX_ANSWER = 256 * 1024;

/** Posts to a login server, and follows no redirect. @throws LoginError */
export async function ask(account: LoginAccount, question: Question): Promise<Reply> {
  const { service, url, body, claims, needs, ca } = question;
  const agent = new WebAgent({ networks: account.networks, tls: ca === undefined ? undefined : { ca } });
  const type = typeof body === 'string' ? 'application/json' : 'application/x-www-form-urlencoded';
  const headers = { 'user-agent': 'convoy', 'content-type': type, ...question.headers };
  const signal = AbortSignal.timeout(TIMEOUT_MS);
  const down = (why: string): LoginError =>
    new LoginError(`${account.label} cannot log in to ${service}: ${why}: Convoy retries automatically`, {
      isOutage: true,
    });
  let answer: Answer;
  try {
    answer = await exchange(agent, {
      method: 'POST',
      url: new URL(url),
      headers,
      body: Buffer.from(body.toString()),
      signal,
      maxBytes: MAX_ANSWER,
    });
  } catch (error) {
    if (error instanceof NoResponse) throw down(error.message);
    throw signal.aborted ? down('no answer within the time limit') : error;
  } finally {
    await agent.destroy();
  }
  const text = answer.body.toString();
  const json = jsonObjectIn(text);
  const find = (field: string): unknown =>
    field.startsWith('/') ? valueAt(json, field) : new RegExp(`<${field}>([^<]*)</`).exec(text)?.[1];
  if (answer.status === 200 || answer.status === 204)
    return {
      number: (field) => Number(find(field)),
      text: (field) => {
        const value = find(field);
        if (typeof value === 'string' && value !== '') return value;
        throw down(`its answer has no ${field.split('/').at(-1) ?? ''}`);
      },
    };
  const code = codeIn(find);
  const said = `status ${answer.status}${code === undefined ? '' : `, ${code}`}`;
  if (answer.status >= 500 || answer.status === 429 || BUSY.test(code ?? '')) throw down(said);
  // Vault has no codes.
  const ofVault = find('/errors/0');
  const reason = typeof ofVault === 'string' ? ofVault : (code ?? '');
  const remedy = REMEDIES.find(([pattern]) => pattern.test(reason))?.[1];
  const trust = `it must trust ${trustText(claims)}${needs === undefined ? '' : `, and ${needs}`}`;
  throw new LoginError(
    `${service} refuses ${account.label} (${said}): ${remedy?.replace('TRUST', () => trust) ?? trust}`,
    {
      isDenial:
        [401, 403].includes(answer.status) ||
        (typeof ofVault === 'string' && VAULT_DENIES.test(ofVault)) ||
        [code, find('/error')].some((one) => DENIED.test(String(one))),
    },
  );
}

/** Some services answer so with the status 400. */
const BUSY = /Throttl|LimitExceeded|TooManyRequests|IDPCommunication/;
const DENIED = /^(?:AccessDenied|invalid_grant|invalid_client|invalid_target|unauthorized_client)/;

/** Vault answers with the status 400 also if it cannot read the keys of the issuer. */
const VAULT_DENIES =
  /could not be found|invalid (?:role name|audience|subject)|not authorized|does not match/;

/** By the code of a refusal, or the text of one from Vault. */
const REMEDIES: readonly (readonly [RegExp, string])[] = [
  [/^RegionDisabled/, 'activate STS for that region in the account settings of IAM'],
  [
    /^InvalidIdentityToken/,
    'the account needs an OIDC provider in IAM that can read the keys of the issuer, and TRUST',
  ],
  [/^ExpiredToken|^AADSTS700024$/, 'the token had expired when it arrived: check the clock of this cluster'],
  [
    /^AADSTS700016$/,
    'the tenant has no application with this id: correct the annotation azure.workload.identity/client-id',
  ],
  [/^AADSTS90002$/, 'that tenant does not exist: correct the annotation azure.workload.identity/tenant-id'],
  [
    /could not be found|invalid role name/,
    'it has no such role: correct sops.vault-role, or create the role',
  ],
  [/invalid audience/, 'the role has another audience: TRUST'],
  [/invalid subject|not authorized/, 'the role is bound to another ServiceAccount: TRUST'],
  [
    /verifying token|signature|fetching keys/,
    'it cannot verify the token: let it read the keys of the issuer; TRUST',
  ],
  [/^permission denied|missing client token/, 'check sops.vault-mount and sops.vault-namespace; TRUST'],
];

/** The rest of an answer may quote the token. */
function codeIn(find: (field: string) => unknown): string | undefined {
  const ofEntra = find('/error_codes/0');
  if (typeof ofEntra === 'number') return `AADSTS${ofEntra}`;
  return ['Code', '/__type', '/error/status', '/error', '/errors/0/code']
    .map(find)
    .filter((code) => typeof code === 'string')
    .map((code) => code.slice(code.lastIndexOf('#') + 1))
    .find((code) => /^[A-Za-z_]{1,50}$/.test(code));
}

/** The life of a login that ends at a time, in milliseconds; an hour if the server has named none. */
export function lifeUntil(endMs: number): number {
  return Number.isNaN(endMs) ? 3_600_000 : endMs - Date.now();
}

export function lifeOf(seconds: number): number {
  return lifeUntil(Date.now() + seconds * 1000);
}
