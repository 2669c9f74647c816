// What the dialog of an action on a set lists.
import { firstLines } from '../../api/text.ts';
import type { Session } from '../session/session.ts';
import { type Command, foresee } from '../sets/moves.ts';
import { wavesOfSet } from '../sets/waves.ts';
import { printable } from '../text/text.ts';
import { fleetRequest } from './actions.ts';
import type { ActionResult, Moves } from './protocol.ts';
import { readPlace, readValue } from './request.ts';
import { releasesOf } from './sets.ts';
import { FLEET_VERBS, type Verb } from './userAction.ts';
import type { Watched } from './watched.ts';

/** Releases of each application that are named. */
const NAMED = 20;
const VERB = new RegExp(`^(?:${FLEET_VERBS.join('|')}|)$`);

/** @returns undefined if the request is about no set with a Fleet. @throws InvalidRequest */
export function commandIn(watched: Watched, query: URLSearchParams): Command | undefined {
  const place = readPlace(query);
  const verb = readValue(query, 'verb', VERB) as Verb | '';
  const [version, application] = [readValue(query, 'version'), readValue(query, 'application')];
  const set = watched.set(place.namespace, place.name);
  const [fleet] = (set && watched.fleetOf(set)) ?? [];
  if (set === undefined || fleet === undefined || verb === '') return undefined;
  const request = fleetRequest({
    verb,
    ...place,
    version: version || '-',
    ...(application !== '' && { application }),
  });
  return {
    set,
    fleet,
    releases: releasesOf(watched, set),
    spec: { ...request, fleet: place.name, reason: '' },
  };
}

export async function movesFor(
  { client }: Session,
  command: Command | undefined,
  now: Date,
): Promise<Moves | ActionResult> {
  if (command === undefined) return { ok: false, text: 'The set does not exist, or you may not list it.' };
  const { moves, isExact } = await foresee(client, command, now);
  const waves = wavesOfSet(command.set, command.releases, ({ metadata }) => metadata.name);
  const places = new Map(waves.flatMap(({ releases }) => releases).map((name, index) => [name, index]));
  const inOrder = moves.toSorted(
    (a, b) => (places.get(a.release) ?? Infinity) - (places.get(b.release) ?? Infinity) || 0,
  );
  const applications = Array.from(
    Map.groupBy(inOrder, ({ application }) => application),
    ([name, own]) => ({
      name: printable(name),
      lines: firstLines(own, NAMED, ({ release, text }) => printable(`${release}: ${text}`)),
    }),
  );
  return { applications, isExact };
}
