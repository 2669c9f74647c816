import { batch } from '@preact/signals';
import {
  type ActionRequest,
  type ActionResult,
  BEAT_MS,
  SHARED_HEADER,
  TOKEN_HEADER,
  type Difference,
  type Events,
  type LiveObjects,
  type Message,
  type Moves,
  type Pods,
  type Preview,
} from '../protocol.ts';
import { connection, find, isShared, more, receive, route } from './state.ts';

const TOKEN = 'convoy-token';
const RETRY_MS = 1_000;

/** Takes the token or the code out of the address, so that it is not shown or copied. */
export async function signIn(): Promise<void> {
  const secret = new URLSearchParams(location.hash.slice(1));
  history.replaceState(null, '', location.pathname);
  const token = secret.get('token');
  if (token !== null) localStorage.setItem(TOKEN, token);
  const code = secret.get('code');
  if (code === null) return;
  const answer = await fetch('/api/login', { method: 'POST', body: code });
  if (answer.ok) localStorage.setItem(TOKEN, await answer.text());
}

function headers(): HeadersInit {
  return { [TOKEN_HEADER]: localStorage.getItem(TOKEN) ?? 'none' };
}

let stream: AbortController | undefined;
let idleTimer: ReturnType<typeof setTimeout> | undefined;

/** A command that hangs or is suspended keeps its connections open. */
function expectBeat(): void {
  clearTimeout(idleTimer);
  idleTimer = setTimeout(() => {
    if (!document.hidden && connection.value !== 'denied') connection.value = 'stopped';
  }, 2.5 * BEAT_MS);
}

/** Opens the stream for what the page shows now, and ends the one before. A hidden tab has none: browsers allow only a few. */
export function follow(): void {
  const query = new URLSearchParams({ ...route.value, find: find.value, more: String(more.value) });
  stream?.abort();
  if (document.hidden) return;
  stream = new AbortController();
  expectBeat();
  void readStream(`/api/stream?${query.toString()}`, stream.signal);
}

/** Connects again whenever the stream ends, until another one replaces it. */
async function readStream(path: string, signal: AbortSignal): Promise<void> {
  const isReplaced = (): boolean => signal.aborted;
  while (!isReplaced()) {
    const end = await readOnce(path, signal);
    if (isReplaced()) return;
    connection.value = end;
    if (end === 'denied') return;
    await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
  }
}

async function readOnce(path: string, signal: AbortSignal): Promise<'denied' | 'stopped'> {
  try {
    const answer = await fetch(path, { headers: headers(), signal });
    if (answer.headers.has(SHARED_HEADER)) isShared.value = true;
    // Without a login, the address of this page leads to the provider and back.
    if (answer.status === 401 && isShared.value) location.reload();
    else if (answer.status === 401) return 'denied';
    else if (answer.ok) await readLines(answer);
  } catch (error) {
    // The connection was cut, or another stream has replaced this one.
    if (!(error instanceof TypeError || signal.aborted)) throw error;
  }
  return 'stopped';
}

async function readLines({ body }: Response): Promise<void> {
  if (body === null) return;
  const decoder = new TextDecoder();
  let rest = '';
  const reader = body.getReader();
  for (;;) {
    const { done, value } = await reader.read();
    if (done) return;
    expectBeat();
    const lines = (rest + decoder.decode(value, { stream: true })).split('\n');
    rest = lines.pop() ?? '';
    batch(() => {
      for (const line of lines) receive(JSON.parse(line) as Message);
    });
  }
}

/** The other windows would log in again by themselves, as they do when a login has expired. */
const logouts = new BroadcastChannel('logout');
logouts.addEventListener('message', () => location.assign('/auth/logged-out'));

export async function logOut(): Promise<void> {
  const { ok, text } = await send('/api/logout', { method: 'POST' });
  if (!ok) {
    alert(text);
    return;
  }
  logouts.postMessage('');
  location.assign('/auth/logged-out');
}

/** Shows another page without loading it. */
export function open(path: string): void {
  history.pushState(null, '', path);
  dispatchEvent(new PopStateEvent('popstate'));
}

export async function act(action: ActionRequest): Promise<ActionResult> {
  const result = await send('/api/action', { method: 'POST', body: JSON.stringify(action) });
  // A new stream checks the rights again.
  if (!result.ok) follow();
  return result;
}

/** What differs between two versions of the history. */
export async function changes(query: Record<string, string>): Promise<ActionResult> {
  return await ask('/api/changes', query);
}

/** A few lines for each version of the history. */
export async function differences(query: Record<string, string>): Promise<Difference[] | ActionResult> {
  return await ask<Difference[]>('/api/differences', query);
}

export async function podsOf(query: Record<string, string>): Promise<Pods> {
  const answer = await ask<Pods>('/api/pods', query);
  return 'ok' in answer ? { unreadable: answer.text } : answer;
}

export async function liveObjectsOf(query: Record<string, string>): Promise<LiveObjects | ActionResult> {
  return await ask<LiveObjects>('/api/live', query);
}

export async function eventsOf(query: Record<string, string>): Promise<Events | ActionResult> {
  return await ask<Events>('/api/events', query);
}

/** One object as it is on the cluster. */
export async function yamlOf(query: Record<string, string>): Promise<ActionResult> {
  return await ask('/api/yaml', query);
}

export async function movesOf(query: Record<string, string>): Promise<Moves | ActionResult> {
  return await ask<Moves>('/api/moves', query);
}

/** The objects of a version of the history. */
export async function objectsOf(query: Record<string, string>): Promise<ActionResult> {
  return await ask('/api/objects', query);
}

/** What an action would change. */
export async function preview(query: Record<string, string>): Promise<Preview> {
  const answer = await ask<Preview | ActionResult>('/api/preview', query);
  return 'changed' in answer ? answer : { changed: [], deleted: 0, problem: answer.text };
}

async function ask<T = ActionResult>(path: string, query: Record<string, string>): Promise<T | ActionResult> {
  return await send<T>(`${path}?${new URLSearchParams(query).toString()}`);
}

async function send<T = ActionResult>(path: string, request: RequestInit = {}): Promise<T | ActionResult> {
  try {
    const answer = await fetch(path, { ...request, headers: headers() });
    if (answer.ok) return (await answer.json()) as T;
    return { ok: false, text: await answer.text() };
  } catch {
    if (isShared.value) return { ok: false, text: 'The dashboard does not answer. Try again.' };
    return { ok: false, text: 'The command does not answer. Run `kubectl convoy dashboard` again.' };
  }
}
