// The two halves of a login: the redirect to the provider, and the return from it.
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { DashboardSettings } from '../../api/dashboard.ts';
import { firstLines } from '../../api/text.ts';
import type { Log } from '../../runtime/program/log.ts';
import type { Cookies } from './cookies.ts';
import { Notice } from './notice.ts';
import type { Person, Provider } from './provider.ts';

const SHOWN_GROUPS = 500;

export interface LoginServices {
  settings: DashboardSettings;
  cookies: Cookies;
  provider: Provider;
  log: Log;
}

/** @param path the page to show afterwards @throws Notice */
export async function beginLogin(
  { provider, cookies }: LoginServices,
  response: ServerResponse,
  path: string,
): Promise<void> {
  const { url, checks } = await provider.begin();
  await cookies.writePending(response, { ...checks, path });
  response.writeHead(303, { location: url.href }).end();
}

/** @throws Notice */
export async function endLogin(
  { provider, cookies, settings, log }: LoginServices,
  request: IncomingMessage,
  response: ServerResponse,
  url: URL,
): Promise<void> {
  const pending = await cookies.takePending(request, response, url.searchParams.get('state') ?? '');
  if (pending === undefined)
    throw new Notice(
      400,
      'This login cannot be completed',
      'It has taken more than ten minutes, has begun in another browser, or cookies are blocked. Log in again.',
    );
  const person = await provider.end(url, pending);
  const groups = settings.groups.filter((group) => person.groups.includes(group));
  if (groups.length === 0) throw unlisted(person);
  await cookies.writeLogin(response, { name: person.name, groups });
  log.info({ person: person.name, groups }, 'logged in');
  response.writeHead(303, { location: settings.url + pending.path }).end();
}

function unlisted({ name, groups }: Person): Notice {
  const why =
    groups.length === 0
      ? `Your provider has sent no groups for ${name}.\nAsk an administrator to check --oidc-scopes and --oidc-groups-claim.`
      : `Your provider has sent these groups for ${name}: ${firstLines(groups, SHOWN_GROUPS).join(', ')}.\nAn administrator can list one of them with --dashboard-group.`;
  return new Notice(403, 'None of your groups may use this dashboard', why);
}
