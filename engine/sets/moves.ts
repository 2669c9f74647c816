// Lists the Releases that a command on the Fleet of a set changes, each from which commit to which.
//
// Example: web-staging and web-prod run 4e8d206, and their change to 1ba436d is held. For `fleet resume --application web`, the moves are
// `web-staging: 4e8d206 → 1ba436d` and the same for web-prod. The dashboard shows them before the command, and the Fleet in its answer.
import type { Fleet } from '../../api/fleet/fleet.ts';
import type { Release } from '../../api/release.ts';
import { digestOf, originIn, revisionNameOf } from '../revisions/revision.ts';
import { applicationsIn } from './applications.ts';
import { type Digests, digestsOf, isSameContent, nameOf } from './content.ts';
import { contentAt } from './contentAt.ts';
import {
  type Command,
  type CommandContext,
  type Effect,
  interpretCommand,
  type Taken,
} from './interpretCommand.ts';
import { isLeftOut } from './releaseHealth.ts';
import { isInPlan, isOpen } from './state.ts';

/** A set, as its Fleet sees it at a command. */
export interface Commanded extends Omit<CommandContext, 'now'> {
  fleet: Fleet;
  /** The set is about to give the Fleet another version. */
  isOver: boolean;
  /** The rollout cannot go on: it is over, or the set holds one of its changes. */
  isReplaced: boolean;
  /** The last resume or expedite for which the set has asked its sources, by UID; undefined if none has to wait for that. */
  read: { for: string; hasAnswer: boolean } | undefined;
  /** The revision of the last expansion. */
  generated: string | undefined;
  /** Deletions wait for `set approve-prune`. */
  awaitsPruneApproval: boolean;
  /** Why nothing new may begin: `verify` has refused a source. */
  refusal?: string | undefined;
}

export interface Move {
  release: string;
  /** Such as `4e8d206 → 1ba436d`. */
  text: string;
}

export function movesOf(set: Commanded, command: Command, now: Date): Move[] {
  const effect = interpretCommand(command, { ...set, now });
  const { hold } = set.fleet.status ?? {};
  switch (effect.is) {
    case 'GoBack':
      return movesToRevision(set, effect.version, effect.application);
    case 'EndPause':
    case 'Retry':
    case 'Expedite': {
      const isForRolloutOfUser =
        hold !== undefined && command.application === undefined && effect.taken.size === 0;
      if (isForRolloutOfUser) return movesToRevision(set, hold.version, undefined);
      // Several commits can have the same content for a Release. A new rollout takes the latest.
      const preferred = set.isOver || command.application !== undefined ? set.generated : set.version;
      return movesToDigests(set, digestsAfter(set, effect), preferred);
    }
    // A command that stops the rollout or lets it go on is about the Releases that the rollout has yet to change.
    case 'Pause':
    case 'Abort':
    case 'Reopen':
    case 'None':
      return movesOf(set, { ...command, verb: 'Resume' }, now);
  }
}

/** The contents that Releases get after a resume or an expedite. */
function digestsAfter(
  { state, isOver, version }: Commanded,
  effect: Extract<Effect, { taken: Taken }>,
): Digests {
  const taken = [...effect.taken.values()].flat();
  if (effect.is === 'Expedite')
    return [
      ...taken,
      ...digestsOf([...effect.returning.keys()].flatMap((name) => state.good.get(name) ?? [])),
    ];
  if (taken.length > 0) return taken;
  const goingOn = state.changes.filter((change) => isOpen(change) && (isOver || isInPlan(change, version)));
  return goingOn.flatMap(({ wanted }) => wanted);
}

/** The Releases that `set-version` changes, in one application or in all. */
export function movesToRevision(set: Commanded, version: string, application: string | undefined): Move[] {
  const revision = set.revisions.get(version);
  if (revision === undefined) return [];
  const content = contentAt(set, set.state.good, revision);
  const applicationOf = applicationsIn(content);
  return [...content.values()]
    .filter((next) => set.live.has(nameOf(next)))
    .filter((next) => application === undefined || applicationOf(next) === application)
    .flatMap((next) => moveOf(set, next, version) ?? []);
}

/** @param preferred the revision that names a content, if several have it */
function movesToDigests(set: Commanded, digests: Digests, preferred: string | undefined): Move[] {
  const revisions = [set.revisions.get(preferred ?? '') ?? [], ...set.revisions.values()].flat();
  return [...new Map(digests)].flatMap(([name, digest]) => {
    const isDeletion = digest === '';
    if (isDeletion) return set.live.has(name) ? { release: name, text: 'is deleted' } : [];
    const revision = revisions.find(({ releases }) => digestOf(releases.get(name)) === digest);
    const next = revision?.releases.get(name);
    if (revision === undefined || next === undefined) return [];
    return moveOf(set, next, revision.version) ?? [];
  });
}

/** @returns undefined if the Release has that content already */
function moveOf({ live }: Commanded, next: Release, version: string): Move | undefined {
  const name = nameOf(next);
  const release = live.get(name);
  if (release === undefined)
    return { release: name, text: `is created at ${pinsOf(next) ?? originIn(version)}` };
  if (isSameContent(release, next)) return undefined;
  const revision = revisionNameOf(release) ?? 'its own source';
  const [from, to] =
    pinsOf(release) === pinsOf(next)
      ? [originIn(revision), originIn(version)]
      : [pinsOf(release) ?? 'its own source', pinsOf(next) ?? originIn(version)];
  const text = from === to ? `gets other settings at ${to}` : `${from} → ${to}`;
  const note = isLeftOut(release) ? ', when it is no longer pinned or suspended' : '';
  return { release: name, text: `${text}${note}` };
}

/** The commits, versions or digests at which a set has pinned its sources. If they stay, only the revisions tell two contents apart. */
function pinsOf({ spec: { source, content } }: Release): string | undefined {
  const pins = [source, content?.helm?.valuesSource].flatMap(
    (one) => one?.git?.commit?.slice(0, 7) ?? one?.chart?.version ?? one?.oci?.digest?.slice(0, 19) ?? [],
  );
  return pins.join('+') || undefined;
}
