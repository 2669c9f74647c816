// Every request passes here. Without a login, it gets only the files of the page, which have no data.
import type { IncomingMessage, ServerResponse } from 'node:http';
import { finished } from 'node:stream';
import { sentence } from '../api/text.ts';
import { CLIENT_VERSION } from '../client/base/version.ts';
import { HEADERS, InvalidRequest, type Routes } from '../client/dashboard/http.ts';
import { SHARED_HEADER, TOKEN_HEADER } from '../client/dashboard/protocol.ts';
import { dataRoutes } from '../client/dashboard/routes.ts';
import { type Home, sessionAs } from './data/identity.ts';
import type { Previews } from './data/previews.ts';
import type { Teams } from './data/teams.ts';
import type { Cookies, Login } from './login/cookies.ts';
import { beginLogin, endLogin, type LoginServices } from './login/flow.ts';
import { Notice, noticePage } from './login/notice.ts';
import { CALLBACK } from './login/provider.ts';
import type { Logouts } from './login/logouts.ts';

interface Services extends LoginServices {
  home: Home;
  files: Routes['files'];
  teams: Teams;
  previews: Previews;
  logouts: Logouts;
}

/** A login leads back only to such a path, and so never to another site. */
const PAGE = /^\/(?:(?:releases|fleets|sets)\/[a-z\d-]{1,63}\/[a-z\d.-]{1,253})?$/;

export async function answer(
  services: Services,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  response.setHeaders(new Map(Object.entries({ ...HEADERS, [SHARED_HEADER]: 'true' })));
  // The header Host is not trusted, and a path that starts with two slashes stays a path.
  const url = new URL(services.settings.url + (request.url?.startsWith('/') === true ? request.url : '/-'));
  const isData = url.pathname.startsWith('/api/');
  try {
    await (isData ? answerData : answerPage)(services, request, response, url);
  } catch (error) {
    const notice = asNotice(error);
    if (notice.status >= 500)
      services.log.warn({ path: url.pathname, why: String(notice.cause) }, notice.title);
    if (response.headersSent) response.destroy();
    else if (isData)
      send(response, notice.status, { type: 'text/plain', content: `${notice.title}. ${notice.message}` });
    else
      send(response, notice.status, {
        type: 'text/html',
        content: noticePage(notice, PAGE.test(url.pathname) ? url.pathname : '/'),
      });
  }
}

async function answerPage(
  services: Services,
  request: IncomingMessage,
  response: ServerResponse,
  url: URL,
): Promise<void> {
  const { pathname } = url;
  if (request.method !== 'GET') throw new Notice(405, 'This request is not allowed', 'Pages take only GET.');
  if (pathname === '/auth/logged-out')
    throw new Notice(200, 'You are logged out', 'You may still be logged in at your provider.');
  if (pathname === '/healthz') send(response, 200, { type: 'text/plain', content: 'ok' });
  else if (pathname === CALLBACK) await endLogin(services, request, response, url);
  else await answerFile(services, request, response, pathname);
}

async function answerFile(
  services: Services,
  request: IncomingMessage,
  response: ServerResponse,
  path: string,
): Promise<void> {
  const { files, cookies } = services;
  const isPage = PAGE.test(path);
  const file = files[isPage ? '/' : path];
  if (file === undefined) throw new Notice(404, 'This page does not exist', 'Check its address.');
  const login = isPage ? await loginOf(services, request) : undefined;
  if (login === 'invalid') {
    cookies.clearLogin(response);
    throw new Notice(
      401,
      'Your login is not valid',
      'This dashboard has not made your cookie, or its key was replaced. Log in again.',
    );
  }
  if (login === 'absent') await beginLogin(services, response, path);
  else send(response, 200, file);
}

async function answerData(
  services: Services,
  request: IncomingMessage,
  response: ServerResponse,
  url: URL,
): Promise<void> {
  const { method = '', headers } = request;
  // Another site cannot set a header. Browsers leave the origin out only if the page itself reads something.
  const origin = headers.origin ?? (method === 'GET' ? url.origin : undefined);
  if (origin !== url.origin || headers[TOKEN_HEADER] === undefined)
    throw new Notice(403, 'Only the page itself may ask', `Open it at ${url.origin}.`);
  const login = await loginOf(services, request);
  if (typeof login === 'string') throw new Notice(401, 'You are not logged in', 'Reload the page.');
  if (method === 'POST' && url.pathname === '/api/logout') {
    services.logouts.add(login);
    services.cookies.clearLogin(response);
    send(response, 200, { type: 'application/json', content: '{"ok":true}' });
    return;
  }
  const route = (await routesFor(services, login, response))[`${method} ${url.pathname}`];
  if (route === undefined) throw new Notice(404, 'This request does not exist', 'Reload the page.');
  if (!response.closed) await route(request, response, url);
}

async function loginOf(
  { cookies, logouts }: Services,
  request: IncomingMessage,
): ReturnType<Cookies['readLogin']> {
  const login = await cookies.readLogin(request);
  return typeof login === 'object' && logouts.has(login) ? 'absent' : login;
}

/** The answer is cut off when the login ends, or when the rights of its groups change. */
async function routesFor(
  { teams, previews, logouts, home, settings }: Services,
  login: Login,
  response: ServerResponse,
): Promise<Routes['data']> {
  const cut = (): void => void response.destroy();
  const timer = setTimeout(cut, login.endsAt - Date.now()).unref();
  const team = teams.join(login.groups, cut);
  const forget = logouts.onEnd(login, cut);
  finished(response, () => {
    forget();
    clearTimeout(timer);
    team.leave();
  });
  const watched = await team.watched;
  const hello = {
    type: 'hello',
    cluster: new URL(settings.url).host,
    server: settings.url,
    user: login.name,
    namespace: undefined,
    namespaces: watched.namespaces,
    isReadOnly: false,
    version: CLIENT_VERSION,
  } as const;
  return dataRoutes(watched, hello, {
    session: sessionAs(home, login),
    ask: (question) => previews.ask(login, question),
  });
}

function asNotice(error: unknown): Notice {
  if (error instanceof Notice) return error;
  if (error instanceof InvalidRequest)
    return new Notice(400, 'The request is not valid', sentence(error.message));
  return new Notice(
    503,
    'The dashboard cannot read the cluster',
    'Try again. An administrator finds the reason in its log.',
    error,
  );
}

function send(response: ServerResponse, status: number, { type, content }: Routes['files'][string]): void {
  response.writeHead(status, { 'content-type': `${type}; charset=utf-8` }).end(content);
}
