import { compareRenders, readRender } from '../../client/history/renders.ts';
import { parseReference, type Reference } from '../../client/history/stored.ts';
import type { Session } from '../../client/session/session.ts';
import { textOf } from '../cli/io.ts';
import { historyDiffPage } from '../history/pages.ts';
import { renderText } from '../history/renders.ts';
import { perform, PLAIN, readWish, refusal } from './actions.ts';
import { generationOf } from './fleetView.ts';
import { fleetOffers, releaseOffers } from './offers.ts';
import { overviewOf } from './overview.ts';
import { previewOf } from './preview.ts';
import type { ActionRequest, ActionResult, Hello, Offer } from './protocol.ts';
import { bodyOf, type Route, sendJson } from './server.ts';
import { type Stream, Tab, type View } from './tab.ts';
import { fleetOf, framed, releaseOf } from './views.ts';
import type { Watched } from './watched.ts';
import type { Wish } from './wish.ts';
import { differencesOf } from './differences.ts';
import { podLines } from './waveObjects.ts';

/** The requests of the page for data. */
export function dataRoutes(watched: Watched, hello: Omit<Hello, 'now'>): Record<string, Route> {
  const about =
    (ask: (session: Session, name: string, query: URLSearchParams) => Promise<object>): Route =>
    async (_, response, { searchParams }) => {
      const { namespace, name } = placeIn(searchParams);
      sendJson(response, await ask({ ...watched.session, namespace }, name, searchParams).catch(refusal));
    };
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
    'GET /api/preview': about((session, name, query) => previewOf(session, name, query.get('to'))),

    /** All fields that differ between two versions. */
    'GET /api/changes': about(async (session, name, query) => {
      const diff = await compareRenders(session, name, [versionIn(query, 'from'), versionIn(query, 'to')]);
      const ok = diff.objects.every(({ action }) => action === 'unchanged');
      return { ok, text: textOf(historyDiffPage(diff, { ...PLAIN, now: watched.now() })) };
    }),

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
    'GET /api/objects': about(async (session, name, query) => ({
      ok: true,
      text: await renderText(await readRender(session, name, versionIn(query, 'version'))),
    })),

    'POST /api/action': async (request, response) => {
      const action = JSON.parse(await bodyOf(request)) as ActionRequest;
      sendJson(response, await act(watched, action, hello).catch(refusal));
    },
  };
}

function placeIn(query: URLSearchParams): { namespace: string; name: string } {
  return { namespace: query.get('namespace') ?? '', name: query.get('name') ?? '' };
}

function versionIn(query: URLSearchParams, field: string): Reference {
  return parseReference(query.get(field) ?? '', field);
}

function viewOf(watched: Watched, stream: Stream, query: URLSearchParams): View {
  const at = placeIn(query);
  const find = (query.get('find') ?? '').trim().toLowerCase();
  if (query.get('page') === 'release') return releaseOf(watched, stream, at);
  if (query.get('page') === 'fleet') return fleetOf(watched, at, find);
  return overviewOf(watched, stream, { find, more: Number(query.get('more') ?? 0) });
}

async function act(
  watched: Watched,
  action: ActionRequest,
  { isReadOnly }: Pick<Hello, 'isReadOnly'>,
): Promise<ActionResult> {
  if (isReadOnly) return { ok: false, text: 'The dashboard was started with --read-only.' };
  const wish = readWish(action.wish);
  const now = factsNow(watched, wish);
  if (now === undefined)
    return { ok: false, text: `${wish.namespace}/${wish.name} does not exist any more.` };
  const isOffered = action.basis === undefined || now.offers.some(({ basis }) => basis === action.basis);
  if (now.generation !== action.generation || !isOffered)
    return {
      ok: false,
      isStale: true,
      text: `${wish.namespace}/${wish.name} has changed since this dialog opened. Check it again.`,
    };
  return { ok: true, text: await perform(watched.session, wish) };
}

/** The controller writes the status all the time: only what makes the dialog wrong counts. */
function factsNow(
  watched: Watched,
  { verb, namespace, name }: Wish,
): { generation: string; offers: Offer[] } | undefined {
  if (verb.startsWith('release ')) {
    const release = watched.release(namespace, name);
    return (
      release && { generation: String(release.metadata.generation), offers: releaseOffers(release, false) }
    );
  }
  const { state } = watched.fleet(namespace, name) ?? {};
  return (
    state && {
      generation: generationOf(state),
      offers: fleetOffers(state.fleet, state.rollout, state.rollouts),
    }
  );
}
