// Which Releases a command changes, from which commit to which.
import type { FleetActionSpec } from '../../api/fleet/action.ts';
import type { Fleet } from '../../api/fleet/fleet.ts';
import type { Release } from '../../api/release.ts';
import { digestOf, originIn, revisionNameOf } from '../revisions/revision.ts';
import { applicationsIn } from './applications.ts';
import { contentAt } from './goBack.ts';
import { reachOf, returningIn } from './reach.ts';
import { type Change, isHeld, isSameContent, type Ledger } from './record.ts';
import { isLeftOut, type Revisions } from './situation.ts';

/** A set, as its Fleet sees it at a command. */
export interface Commanded {
  fleet: Fleet;
  spec: Fleet['spec'];
  live: ReadonlyMap<string, Release>;
  ledger: Ledger;
  revisions: Revisions;
  /** The version of the Fleet's rollout. `isOver`: the set is about to want another one. `isReplaced`: that, or it holds a change of it. */
  version: string | undefined;
  isOver: boolean;
  isReplaced: boolean;
  /** The last resume or expedite for which the set has asked its sources, by UID; undefined if none has to wait for that. */
  read: { for: string; hasAnswer: boolean } | undefined;
  /** The revision of the last expansion. */
  generated: string | undefined;
  /** Why nothing new may begin: `verify` has refused a source. */
  refusal?: string | undefined;
}

export interface Move {
  release: string;
  /** Such as `4e8d206 → 1ba436d`. */
  text: string;
}

/** The Releases that a command changes. For one that only lets the rollout go on, or stops it, those that the rollout has yet to change. */
export function movesOf(set: Commanded, spec: FleetActionSpec, now: Date): Move[] {
  return spec.verb === 'SetVersion' ? movesOfVersion(set, spec) : movesOfChanges(set, spec, now);
}

/** The Releases that `set-version` changes. */
export function movesOfVersion(
  set: Commanded,
  { version = '', application }: Partial<FleetActionSpec>,
): Move[] {
  const { ledger, live, revisions } = set;
  const revision = revisions.get(version);
  const content = revision === undefined ? new Map<string, Release>() : contentAt(set, ledger.good, revision);
  const applicationOf = applicationsIn(content);
  return [...content].flatMap(([name, next]) =>
    live.has(name) && (application === undefined || application === applicationOf(next))
      ? moveOf(set, name, { next, version })
      : [],
  );
}

function movesOfChanges(set: Commanded, spec: FleetActionSpec, now: Date): Move[] {
  const { fleet, ledger, revisions, version } = set;
  const reach = reachOf(spec, ledger, { ...set, now });
  const { hold } = fleet.status ?? {};
  if (hold !== undefined && spec.application === undefined && reach.size === 0)
    return movesOfVersion(set, { version: hold.version });
  const isGoingOn = (one: Change): boolean => !isHeld(one) && (set.isOver || one.plan === version);
  const taken =
    reach.size > 0 || spec.verb === 'Expedite'
      ? [...reach.values()]
      : ledger.changes.filter(isGoingOn).map(({ wanted }) => wanted);
  const returning = spec.verb === 'Expedite' ? [...returningIn(ledger, spec.application).keys()] : [];
  const wanted = new Map([
    ...taken.flat(),
    ...returning.map((name) => [name, digestOf(ledger.good.get(name)) ?? ''] as const),
  ]);
  // Several commits can have the same content for a Release. A new rollout takes the latest.
  const preferred = set.isOver || spec.application !== undefined ? set.generated : version;
  const candidates = [revisions.get(preferred ?? ''), ...revisions.values()];
  return [...wanted].flatMap(([name, digest]) => {
    if (digest === '') return set.live.has(name) ? { release: name, text: 'is deleted' } : [];
    const from = candidates.find((one) => digestOf(one?.releases.get(name)) === digest);
    const next = from?.releases.get(name);
    return from === undefined || next === undefined ? [] : moveOf(set, name, { next, version: from.version });
  });
}

function moveOf(
  { live }: Commanded,
  name: string,
  { next, version }: { next: Release; version: string },
): Move[] {
  const release = live.get(name);
  if (release === undefined)
    return [{ release: name, text: `is created at ${pinsOf(next) ?? originIn(version)}` }];
  if (isSameContent(release, next)) return [];
  const [from, to] =
    pinsOf(release) === pinsOf(next) ? [revisionNameOf(release), version] : [pinsOf(release), pinsOf(next)];
  const note = isLeftOut(release) ? ', when it is no longer pinned or suspended' : '';
  return [{ release: name, text: `${from ?? 'its own source'} → ${to ?? version}${note}` }];
}

/** The commits, versions or digests at which a set has pinned its sources. If they stay, only the revisions tell two contents apart. */
function pinsOf({ spec: { source, content } }: Release): string | undefined {
  const pins = [source, content?.helm?.valuesSource].flatMap(
    (one) => one?.git?.commit?.slice(0, 7) ?? one?.chart?.version ?? one?.oci?.digest?.slice(0, 19) ?? [],
  );
  return pins.join('+') || undefined;
}
