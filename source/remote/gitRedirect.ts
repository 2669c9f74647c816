// Git would send a shared login wherever a redirect on the same host leads. So it follows none, and Convoy reads the redirect itself.
import { withoutControls } from '../../api/text.ts';
import { belowGit } from '../../engine/source/below.ts';
import { SourceError } from '../../engine/source/fetched.ts';
import { Redaction } from '../../engine/source/redaction.ts';
import { WebAgent } from '../../runtime/web/agent.ts';
import { NoResponse } from '../../runtime/web/errors.ts';
import { exchange } from '../../runtime/web/exchange.ts';
import { authorizationOf, secretsAmong, type SourceCredentials, tlsOf } from './credentials.ts';
import type { FetchOptions } from './remote.ts';

const REFS = '/info/refs';

/** The new address of a repository whose server redirects. @throws SourceError unless it is below the url of the shared login */
export async function movedTo(
  url: string,
  { login, sharedFor }: { login: SourceCredentials; sharedFor: string },
  { networks, signal }: FetchOptions,
): Promise<string> {
  const asked = new URL(`${url.replace(/\/+$/, '')}${REFS}?service=git-upload-pack`);
  const authorization = authorizationOf(login);
  const headers = { 'user-agent': 'git/convoy', ...(authorization !== undefined && { authorization }) };
  const agent = new WebAgent({ networks, tls: tlsOf(login) });
  const failed = (why: string): SourceError =>
    new SourceError(
      new Redaction(secretsAmong(login)).apply(`${url} cannot be fetched: ${withoutControls(why)}`),
    );
  try {
    const { location } = (
      await exchange(agent, { method: 'GET', url: asked, headers, signal, maxBytes: 4096 })
    ).headers;
    const next = typeof location === 'string' ? URL.parse(location, asked.href) : null;
    if (next?.pathname.endsWith(REFS) !== true)
      throw failed('it redirects to no repository: correct the URL, or the shared login');
    const address = next.origin + next.pathname.slice(0, -REFS.length);
    const allowed = belowGit(sharedFor, address);
    if (allowed !== undefined) return allowed;
    throw failed(
      `it has moved to ${address.slice(0, 500)}, which is outside ${sharedFor}, the url of its login: set the URL to that address, and give it a login if it needs one`,
    );
  } catch (error) {
    throw error instanceof NoResponse ? failed(`${error.message}: check the URL and the network`) : error;
  } finally {
    await agent.destroy();
  }
}
