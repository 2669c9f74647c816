import type { Invocation } from '../cli/command.ts';
import { runCommand } from './actions.ts';
import { generationOf } from './fleetView.ts';
import { overviewOf } from './overview.ts';
import { previewOf } from './preview.ts';
import type { ActionRequest, ActionResult, Hello } from './protocol.ts';
import { bodyOf, type Route, sendJson } from './server.ts';
import { type Stream, Tab, type View } from './tab.ts';
import { fleetOf, framed, releaseOf } from './views.ts';
import type { Watched } from './watched.ts';
import { argumentsOf, isVerb, type Wish } from './wish.ts';
import { differencesOf } from './differences.ts';
import { podLines } from './waveObjects.ts';

/** The requests of the page for data. */
export function dataRoutes(
  call: Invocation,
  watched: Watched,
  hello: Omit<Hello, 'now'>,
): Record<string, Route> {
  return {
    'GET /api/stream': (_, response, { searchParams }) => {
      const tab = new Tab(
        response,
        (stream) => framed(viewOf(watched, stream, searchParams), { watched, stream, hello }),
        () => watched.now(),
      );
      response.on('close', watched.onChange(tab.ring));
      tab.ring();
    },

    /** What an action would change. */
    'GET /api/preview': async (_, response, { searchParams }) => {
      sendJson(response, await previewOf(call, placeIn(searchParams), searchParams.get('to')));
    },

    /** All fields that differ between two versions. */
    'GET /api/changes': async (_, response, { searchParams }) => {
      const { namespace, name } = placeIn(searchParams);
      const versions = [searchParams.get('from') ?? '', searchParams.get('to') ?? ''];
      sendJson(
        response,
        await runCommand(call, ['release', 'history', name, 'diff', ...versions, '-n', namespace]),
      );
    },

    'GET /api/differences': async (_, response, { searchParams }) => {
      const { namespace, name } = placeIn(searchParams);
      sendJson(response, await differencesOf(watched.session, watched.release(namespace, name)));
    },

    'GET /api/pods': async (_, response, { searchParams }) => {
      const { namespace, name } = placeIn(searchParams);
      const [group = '', kind = '', at = '', object = ''] = (searchParams.get('object') ?? '').split('|');
      const key = { group, kind, namespace: at, name: object };
      sendJson(response, await podLines(watched.session, watched.release(namespace, name), key));
    },

    /** The objects of a version. Values of Secrets are hidden. */
    'GET /api/objects': async (_, response, { searchParams }) => {
      const { namespace, name } = placeIn(searchParams);
      const version = searchParams.get('version') ?? '';
      sendJson(
        response,
        await runCommand(call, ['release', 'history', name, 'show', version, '-n', namespace]),
      );
    },

    'POST /api/action': async (request, response) => {
      const action = JSON.parse(await bodyOf(request)) as ActionRequest;
      sendJson(response, await act(call, watched, action));
    },
  };
}

function placeIn(query: URLSearchParams): { namespace: string; name: string } {
  return { namespace: query.get('namespace') ?? '', name: query.get('name') ?? '' };
}

function viewOf(watched: Watched, stream: Stream, query: URLSearchParams): View {
  const at = placeIn(query);
  const find = query.get('find') ?? '';
  if (query.get('page') === 'release') return releaseOf(watched, stream, at);
  if (query.get('page') === 'fleet') return fleetOf(watched, at, find);
  return overviewOf(watched, stream, { find, more: Number(query.get('more') ?? 0) });
}

async function act(call: Invocation, watched: Watched, action: ActionRequest): Promise<ActionResult> {
  const { wish, generation } = action;
  if (call.flags.readOnly) return { ok: false, text: 'The dashboard was started with --read-only.' };
  if (!isVerb(wish.verb)) return { ok: false, text: 'This action does not exist.' };
  const now = generationNow(watched, wish);
  if (now === undefined)
    return { ok: false, text: `${wish.namespace}/${wish.name} does not exist any more.` };
  if (now !== generation)
    return {
      ok: false,
      isStale: true,
      text: `${wish.namespace}/${wish.name} has changed since this dialog opened. Check it again.`,
    };
  return await runCommand(call, argumentsOf(wish));
}

/** The controller writes the status all the time: only what makes the dialog wrong counts. */
function generationNow(watched: Watched, { verb, namespace, name }: Wish): string | undefined {
  if (verb.startsWith('release ')) {
    const release = watched.release(namespace, name);
    return release && String(release.metadata.generation);
  }
  const known = watched.fleet(namespace, name);
  return known && generationOf(known.state);
}
