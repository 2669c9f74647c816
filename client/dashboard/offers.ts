import type { Fleet } from '../../api/fleet/fleet.ts';
import type { FleetRollout } from '../../api/fleet/rollout.ts';
import type { Release } from '../../api/release.ts';
import { lastPassed, wantedVersion } from '../../api/version.ts';
import { goodVersionBefore, type Version, versionsOf } from '../../engine/rollout/versions.ts';
import { afterResume, afterSync, afterUnpin } from '../../engine/summary/afterChange.ts';
import { isPinHeldUp } from '../state/heldPin.ts';
import type { Offer } from './protocol.ts';
import { listedStateNow } from '../state/states.ts';
import type { UserAction } from './userAction.ts';
import { isProven } from '../../engine/fleet/evidence/canary.ts';
import { pinnedNumber } from '../../engine/rollout/renders.ts';
import { revisionWord } from '../../engine/source/revisions.ts';
import { shownRevisionOf } from '../../engine/summary/remedies.ts';
import { checksRevisions } from '../act/sync.ts';
import type { InventoryEntry } from '../../api/inventory.ts';
import { describe } from '../../api/object.ts';
import { count } from '../../api/text.ts';
import { printable } from '../text/text.ts';
import { policyOf } from '../../engine/objects/policy.ts';

export type Draft = Omit<Offer, 'wish' | 'basis'> & { wish: Omit<UserAction, 'namespace' | 'name'> };

/**
 * The actions that make sense for a Release now, the most likely one first.
 * @param isMember its Fleet decides about its version: a pin would take it out of the gate
 */
export function releaseOffers(release: Release, isMember: boolean): Offer[] {
  const { metadata, spec, status = {} } = release;
  const drafts: Draft[] =
    spec.suspend === true
      ? [resume(release)]
      : draftsFor(release).filter(({ wish }) => !isMember || wish.verb !== 'release pin');
  const { source } = status;
  const applied = wantedVersion(status)?.renderRef;
  return drafts.map((draft) => {
    if (draft.preview === undefined) return offerOf(draft, metadata);
    const wanted = draft.preview.to === undefined ? [source?.revision, source?.bases] : [];
    return offerOf(draft, metadata, [applied, ...wanted]);
  });
}

/** @param compared what its preview compares, or what else must not have changed when it is confirmed */
export function offerOf(
  draft: Draft,
  { namespace = '', name, uid }: Release['metadata'],
  compared: unknown[] = [],
): Offer {
  const wish = { ...draft.wish, namespace, name };
  return { ...draft, wish, basis: JSON.stringify([wish, uid, ...compared]) };
}

/** @param object the word that names the entry in the command */
export function pruneOffer({ metadata }: Release, entry: InventoryEntry, object: string): Offer {
  const next = `${printable(describe(entry))} is deleted now, with any data that it holds. That cannot be undone.`;
  return offerOf(
    { wish: { verb: 'release prune', object, uid: entry.uid ?? '' }, label: 'Delete', next, asks: [] },
    metadata,
  );
}

/** What a sync applies: the pinned version, or else the source. */
function wantedBy(release: Release): NonNullable<Draft['preview']> {
  const { pin } = release.spec;
  return pin === undefined ? {} : { to: String(pinnedNumber(release) ?? pin.renderRef) };
}

function resume(release: Release): Draft {
  const applies = release.spec.pin !== undefined || !policyOf(release).isManual;
  const draft: Draft = { wish: { verb: 'release resume' }, label: 'Resume', next: afterResume(release) };
  return applies ? { ...draft, preview: wantedBy(release) } : draft;
}

const START_AGAIN: Draft = {
  wish: { verb: 'release sync', force: true },
  label: 'Start again',
  next: 'The rollout of this version starts from the beginning.',
};

const SUSPEND: Draft = {
  wish: { verb: 'release suspend' },
  label: 'Suspend',
  next: 'Nothing is applied, and drift is not corrected, until you resume it.',
  asks: ['optionalReason'],
};

/** What applies a version that has just failed never comes first. */
function draftsFor(release: Release): Draft[] {
  const { state } = listedStateNow(release);
  const shown = checksRevisions(release) ? shownRevisionOf(release) : undefined;
  const named = shown !== undefined && { revision: revisionWord(shown) };
  const again =
    state === 'Failed' || state === 'RolledBack'
      ? [{ ...START_AGAIN, wish: { ...START_AGAIN.wish, ...named }, preview: wantedBy(release) }]
      : [];
  const sync: Draft = {
    wish: { verb: 'release sync', ...named },
    label: 'Sync',
    next: afterSync(release),
    preview: wantedBy(release),
  };
  const unpin: Draft = {
    wish: { verb: 'release unpin' },
    label: 'Unpin',
    next: afterUnpin(release),
    preview: {},
  };
  if (release.spec.pin !== undefined) return [...forcedPin(release), unpin, sync, ...again, SUSPEND];
  const { number } = versionBefore(release) ?? {};
  if (number === undefined) return [sync, ...again, SUSPEND];
  const back: Draft = {
    wish: { verb: 'release pin', to: number },
    label: `${state === 'RolledBack' ? 'Stay at' : 'Go back to'} #${number}`,
    next: `It then stays at #${number}, whatever its source says, until you unpin it.`,
    asks: ['reason', 'force'],
    preview: { to: String(number) },
  };
  return [back, sync, ...again, SUSPEND];
}

function forcedPin(release: Release): Draft[] {
  const number = pinnedNumber(release);
  if (number === undefined || !isPinHeldUp(release)) return [];
  return [
    {
      wish: { verb: 'release pin', to: number, force: true },
      label: `Force #${number}`,
      next: `#${number} is applied at once, without a dry run, hooks or gates. It stays until you unpin it.`,
      asks: ['reason'],
      preview: { to: String(number) },
    },
  ];
}

/** The version to go back to: the last healthy one, or if that is the current one, the last good one before it. */
export function versionBefore(release: Release): Pick<Version, 'number' | 'renderRef'> | undefined {
  const { history = [] } = release.status ?? {};
  const attempted = wantedVersion(release.status);
  const healthy = history.find(({ renderRef }) => renderRef === lastPassed(release)?.renderRef);
  if (healthy !== undefined && healthy.renderRef !== attempted?.renderRef) return healthy;
  const versions = versionsOf(release);
  // A render that was applied again is older than those that it has replaced.
  return goodVersionBefore(
    release,
    versions.findLastIndex(({ renderRef }) => renderRef === attempted?.renderRef),
  );
}

/** The actions that make sense for a Fleet now. Each is recorded with its reason. */
export function fleetOffers(
  { metadata, status = {} }: Fleet,
  rollout: FleetRollout | undefined,
  rollouts: readonly FleetRollout[],
): Offer[] {
  const state = rollout?.status?.state;
  const isActive = state === 'Running' || state === 'Paused';
  const [next, ...faster] = isActive && rollout !== undefined ? whileActive(rollout) : [];
  const back = backTo(status, rollout?.spec.version, abandonedIn(rollouts));
  const held = status.hold === undefined ? [] : [clearHold(status.hold)];
  const drafts =
    next !== undefined
      ? [next, ...back, ...faster, SET_VERSION, ...held, STOP]
      : state === 'Aborted'
        ? [...back, SET_VERSION, ...held]
        : [SET_VERSION, ...back, ...held];
  return [...approval(rollout), ...drafts].map((draft) => {
    // A dialog that was opened for one wave must not approve the next.
    const seen =
      draft.wish.verb === 'fleet approve' ? [rollout?.metadata.uid, rollout?.status?.approved] : [];
    return offerOf({ ...draft, asks: ['reason', ...(draft.asks ?? [])] }, metadata, seen);
  });
}

function approval(rollout: FleetRollout | undefined): Draft[] {
  if (rollout?.status?.state !== 'Running' || rollout.status.waiting?.for !== 'Approval') return [];
  const { version } = rollout.spec;
  const { wave = 0, mode = 'Progressive', waves = [] } = rollout.status;
  const { name = '', members = 0 } = { ...rollout.spec.waves[wave], ...waves[wave] };
  const next =
    mode === 'Progressive'
      ? `Wave ${wave} (${printable(name)}, ${count(members, 'member')}) is updated to ${version}. Later waves may need their own approval.`
      : `The rollout is expedited, so all members up to the next approval are updated to ${version} at once.`;
  return [{ wish: { verb: 'fleet approve', version }, label: 'Approve', next }];
}

function whileActive(rollout: FleetRollout): Draft[] {
  const { spec, status = {} } = rollout;
  const { wave = 0, state, mode, pause, waiting } = status;
  const first: Draft =
    state === 'Paused'
      ? {
          wish: { verb: 'fleet resume' },
          label: `Resume wave ${wave}`,
          next: `${pause?.by === 'Operator' ? 'The rollout goes on' : 'The members that failed are updated again'}, and the wave has to pass its gate.`,
        }
      : {
          wish: { verb: 'fleet pause' },
          label: 'Pause',
          next: 'No other member is updated until you resume.',
        };
  if (mode === 'Expedited') return [first];
  const isFree = isProven(rollout);
  return [
    first,
    {
      wish: { verb: 'fleet expedite' },
      label: 'Update all now',
      next: [
        ...(isFree
          ? []
          : [`This Fleet has never completed ${spec.version}, so the canary has to pass first.`]),
        ...(waiting?.for === 'Approval' ? ['Nothing is updated until the wave that waits is approved.'] : []),
        `${isFree && waiting?.for !== 'Approval' ? 'All' : 'Then all'} other members are updated at once.`,
      ].join(' '),
      ...(isFree ? {} : { asks: ['skipCanary'], typed: spec.version }),
    },
  ];
}

/** Versions that the Fleet has left for an earlier one, and has not rolled out since. @param rollouts oldest first */
function abandonedIn(rollouts: readonly FleetRollout[]): Set<string | undefined> {
  const firstTry = (version: string | undefined): number =>
    rollouts.findIndex(({ spec }) => spec.version === version && !spec.completedBefore);
  const abandoned = new Set<string | undefined>();
  for (const { spec } of rollouts) {
    if (spec.completedBefore && firstTry(spec.version) <= firstTry(spec.sourceVersion))
      abandoned.add(spec.sourceVersion);
    abandoned.delete(spec.version);
  }
  return abandoned;
}

/** Only versions that this Fleet has completed before. */
function backTo(
  { currentVersion, completedVersions = [] }: NonNullable<Fleet['status']>,
  now: string | undefined,
  abandoned: ReadonlySet<string | undefined>,
): Draft[] {
  const version = [currentVersion, ...completedVersions].find(
    (one) => one !== undefined && one !== now && !abandoned.has(one),
  );
  if (version === undefined) return [];
  return [
    {
      wish: { verb: 'fleet set-version', version, expedite: true },
      label: `Go back to ${version}`,
      next: `All members are updated to ${version} at once. This Fleet has completed that version before.`,
    },
  ];
}

function clearHold({ declared }: { declared: string }): Draft {
  return {
    wish: { verb: 'fleet clear-hold' },
    label: `Roll out ${declared}`,
    next: `The spec declares ${declared}, which was held back. It is rolled out in waves.`,
  };
}

const SET_VERSION: Draft = {
  wish: { verb: 'fleet set-version' },
  label: 'Set version',
  next: 'The version is rolled out in waves. It replaces a rollout that has not ended.',
  asks: ['version'],
};

const STOP: Draft = {
  wish: { verb: 'fleet abort' },
  label: 'Stop',
  next: 'The rollout ends. Each member keeps the version that it runs.',
};
