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
  if (answer.status === 200)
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
  if (
    answer.status >= 500 ||
    answer.status === 429 ||
    /^(?:Throttling|IDPCommunicationError)/.test(code ?? '')
  )
    throw down(said);
  throw new LoginError(
    `${service} refuses ${account.label} (${said}): it must trust ${trustText(claims)}${needs === undefined ? '' : `, and ${needs}`}`,
  );
}

/** The rest of an answer may quote the token. */
function codeIn(find: (field: string) => unknown): string | undefined {
  const ofEntra = find('/error_codes/0');
  if (typeof ofEntra === 'number') return `AADSTS${ofEntra}`;
  return ['Code', '/__type', '/error/status', '/error', '/errors/0/code']
    .map(find)
    .filter((code) => typeof code === 'string')
    .find((code) => /^[A-Za-z_]{1,50}$/.test(code));
}

/** The life of a login that ends at a time, in milliseconds; an hour if the server has named none. */
export function lifeUntil(endMs: number): number {
  return Number.isNaN(endMs) ? 3_600_000 : endMs - Date.now();
}

export function lifeOf(seconds: number): number {
  return lifeUntil(Date.now() + seconds * 1000);
}
