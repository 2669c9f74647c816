// The state of a Release, a set and its Fleet. Commands and pages take it from here, so that one failure has one state.
import { SET_LABEL } from '../../api/annotations.ts';
import { SET_REASONS, type SetReason } from '../../api/conditions.ts';
import { storeKey } from '../../api/object.ts';
import { labelValue } from '../../api/ownership.ts';
import type { Release } from '../../api/release.ts';
import type { ApplicationRow, ReleaseSet } from '../../api/set.ts';
import { count, firstLines, sentence } from '../../api/text.ts';
import { conditionOf } from '../../engine/status/conditions.ts';
import type { ListedState, StateName } from '../../engine/summary/listedState.ts';
import { readyOf } from './setReady.ts';
import { listedStateIn, readinessOf } from './readiness.ts';
import { printable } from '../text/text.ts';

const listedStates = new WeakMap<Release, ListedState>();

/** What the Ready condition alone says. */
export function listedStateNow(release: Release): ListedState {
  return listedStates.getOrInsertComputed(release, () => listedStateIn(release, readinessOf(release)));
}

export type StateOf = (release: Release) => ListedState;

/** A Release in which the rollout of its set has failed is Failed, even if it still waits for its own deadline. */
export function statesBeside(sets: readonly ReleaseSet[]): StateOf {
  const failedBy = new Map(
    sets.flatMap((set) =>
      [...culpritsOf(set)].map((name) => [storeKey({ ...set.metadata, name }), set] as const),
    ),
  );
  return (release) => {
    const own = listedStateNow(release);
    const set = failedBy.size === 0 ? undefined : failedBy.get(storeKey(release));
    if (set === undefined) return own;
    const failed: ListedState = {
      state: 'Failed',
      summary: `It has failed the rollout of the set ${set.metadata.name}.`,
    };
    return own.state === 'Updating' ? failed : { ...own, ...failed };
  };
}

/** Equal for a set and the Releases that it has generated. */
export function setKeyOf(object: Release | ReleaseSet): string {
  const { kind, metadata } = object;
  const name = kind === 'ReleaseSet' ? labelValue(metadata.name) : (metadata.labels?.[SET_LABEL] ?? '');
  return storeKey({ ...metadata, name });
}

/** @param ofFleet what its Fleet says by itself */
export function stateOfSet(set: ReleaseSet, ofFleet: ListedState | undefined): ListedState {
  const { applications = [], releases, conditions } = set.status ?? {};
  const { reason, message } = readyOf(set);
  if (conditionOf(conditions, 'Ready')?.status === 'Unknown' || !Object.hasOwn(SET_REASONS, reason))
    return { state: 'Unknown', summary: sentence(printable(message.split('\n', 1)[0] ?? '')) };
  const culprits = culpritsOf(set);
  const failed = applications.filter(
    ({ state, release = '' }) => state === 'Failed' || culprits.has(release),
  );
  const stopped = applications.filter(({ state }) => state === 'Stopped');
  if (reason === 'RolloutStopped' || reason === 'Progressing') {
    if (failed.length > 0)
      return { state: 'Failed', summary: `The change of ${namesOf(failed)} has failed.` };
    if ((releases?.failed ?? 0) > 0) return USUAL.ReleasesFailed;
    if (ofFleet !== undefined && HALTED.has(ofFleet.state)) return ofFleet;
    if (stopped.length > 0)
      return { state: 'Stopped', summary: `The change of ${namesOf(stopped)} is held.` };
  }
  if (reason !== 'ReleasesReady') return USUAL[reason as keyof typeof USUAL];
  const total = releases?.total ?? 0;
  return {
    state: 'Healthy',
    summary: total === 1 ? 'Its Release is ready.' : `All ${count(total, 'Release')} are ready.`,
  };
}

const HALTED: ReadonlySet<StateName> = new Set(['Paused', 'Held', 'Waiting', 'Failed']);

const USUAL: Readonly<Record<Exclude<SetReason, 'ReleasesReady'>, ListedState>> = {
  Progressing: { state: 'Updating', summary: 'Its Releases are being updated.' },
  Suspended: { state: 'Suspended', summary: 'No Release is written until the set is resumed.' },
  ExpansionFailed: { state: 'Failed', summary: 'Its Releases cannot be generated.' },
  Conflict: { state: 'Failed', summary: 'A name that it needs is taken. Nothing is written.' },
  Rejected: { state: 'Failed', summary: 'The API server rejects what it generates.' },
  ReleasesFailed: { state: 'Failed', summary: 'Some of its Releases have failed.' },
  RolloutStopped: { state: 'Stopped', summary: 'Its rollout is stopped.' },
  WaitingForApproval: { state: 'Failed', summary: 'A deletion of Releases waits for approval.' },
};

function namesOf(rows: readonly ApplicationRow[]): string {
  return printable(firstLines(rows, 3, ({ name }) => name).join(', '));
}

/** The names of the Releases in which a change has failed. */
export function culpritsOf({ status }: ReleaseSet): Set<string> {
  return new Set(
    status?.applications?.flatMap(({ release, lastGood, state }) =>
      state === 'Failed' || lastGood !== undefined ? (release ?? []) : [],
    ),
  );
}
