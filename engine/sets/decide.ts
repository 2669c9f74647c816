import { ADOPTION_POLICY, SET_LABEL } from '../../api/annotations.ts';
import type { Fleet, FleetSpec } from '../../api/fleet/fleet.ts';
import { API_VERSION } from '../../api/group.ts';
import { labelValue, ownedBy } from '../../api/ownership.ts';
import type { Release } from '../../api/release.ts';
import type { ReleaseSet } from '../../api/set.ts';
import { canonicalJson } from '../objects/canonical.ts';
import { conditionOf } from '../status/conditions.ts';
import { applicationsIn } from './applications.ts';
import { withLiveCommits } from './lostCommits.ts';
import { provenBy, type Revisions } from './members.ts';
import { siteOf, type Waiting, waitingForCanary } from './newcomers.ts';
import { decidePrune, type Pruning } from './prune.ts';
import {
  digestOf,
  isEdited,
  isOfSet,
  isUnproven,
  type Revision,
  revisionNameOf,
  written,
} from '../revisions/revision.ts';
import { hasClaimed } from './siblings.ts';
import { agrees, type Choice, type Latest, latestRevision, targetOf } from './target.ts';

export interface SetSituation {
  set: ReleaseSet;
  latest: Latest;
  /** The Releases in its namespace, by name. */
  releases: ReadonlyMap<string, Release>;
  /** The Fleet of its name. */
  fleet: Fleet | undefined;
  revisions: Revisions;
  /** Whether the status of a Release may be behind its objects, as after a restart. */
  isStale?: (release: Release) => boolean;
  now: Date;
}

/** What is written, in this order. Each write is safe to be the last one. */
export interface SetDecision {
  /** If there are any, nothing is written. */
  conflicts: string[];
  /** The revision that the Releases have or are getting. */
  target: Revision;
  /** The version of the latest revision, which they may get later. It is in the status before any other write. */
  generated: string;
  store: Revision[];
  /** Those without a resourceVersion are created. */
  releases: Release[];
  /** Created if it has no resourceVersion. */
  fleet?: Fleet | 'delete';
  pruning: Pruning;
  /** When to decide again, in milliseconds since the epoch. */
  requeueAt: number;
  members: readonly Release[];
  orphans: readonly Release[];
}

/** Decides the next writes of a set (docs/reference/sets.md, "Revisions"). */
export function decideSet(situation: SetSituation): SetDecision {
  const { set, latest, releases, fleet, revisions, now } = situation;
  const own = [...releases.values()].filter((release) => isOfSet(release, set.metadata.name));
  const members = own.filter(({ metadata }) => latest.releases.has(metadata.name));
  const orphans = own.filter(({ metadata }) => !latest.releases.has(metadata.name));
  const choice = { latest, members, revisions, proven: provenBy(fleet, revisions) };
  const conflicts = conflictsOf(situation);
  const { isSettled, waiting, ...next } =
    set.spec.fleet === undefined ? atOnce(situation, choice) : inWaves(situation, choice);
  const isQuiet = conflicts.length === 0 && next.releases.length === 0 && next.fleet === undefined;
  // A Release that waits may have to take over the objects of an orphan.
  const siteIn = (release: Release): string => siteOf(release, set.spec.fleet ?? {});
  const sites = new Set(waiting?.releases.values().map(siteIn));
  const free = orphans.filter((orphan) => !sites.has(siteIn(orphan)));
  const isUnsure = latest.unread?.[0] !== undefined;
  const pruning = decidePrune(set, {
    members,
    orphans: free,
    undecided: members.filter(
      (one) => free.length > 0 && !hasClaimed(one, latest.releases.get(one.metadata.name)),
    ),
    isSettled: isSettled && isQuiet,
    isUnsure,
    now,
  });
  const requeueAt = Math.min(pruning.requeueAt ?? Infinity, waiting?.requeueAt ?? Infinity);
  const whole = latestRevision(choice);
  const store = [...new Set([...next.store, whole])].filter(({ version }) => !revisions.has(version));
  const all = {
    target: next.target,
    generated: whole.version,
    conflicts,
    pruning,
    members,
    orphans,
    requeueAt,
  };
  return conflicts.length > 0 ? { ...all, store: [], releases: [] } : { ...next, ...all, store };
}

type Next = Pick<SetDecision, 'target' | 'store' | 'releases' | 'fleet'> & {
  isSettled: boolean;
  waiting?: Waiting | undefined;
};

function conflictsOf({ set, latest, releases, fleet }: SetSituation): string[] {
  const conflicts = [...latest.releases].flatMap(([name, wanted]) => {
    const live = releases.get(name);
    if (live === undefined || isOfSet(live, set.metadata.name)) return [];
    const other = live.metadata.labels?.[SET_LABEL];
    if (other !== undefined)
      return `Release ${name} belongs to the set ${other}: rename it in one of them, or remove its label ${SET_LABEL}`;
    if (wanted.metadata.annotations?.[ADOPTION_POLICY] === 'Always') return [];
    return `Release ${name} exists and is not of this set: to take it over, give the template the annotation ${ADOPTION_POLICY}: Always`;
  });
  const isForeign = set.spec.fleet !== undefined && fleet !== undefined && !isOwnFleet(fleet, set);
  return isForeign
    ? [...conflicts, `Fleet ${set.metadata.name} exists and is not of this set: delete it, or rename the set`]
    : conflicts;
}

export function isOwnFleet({ spec }: Fleet, { metadata }: ReleaseSet): boolean {
  return spec.members.releaseSet === metadata.name;
}

function atOnce({ set, releases: live, fleet }: SetSituation, choice: Choice): Next {
  const target = latestRevision(choice);
  // It would go on with its own revision.
  if (fleet !== undefined && isOwnFleet(fleet, set))
    return { target, store: [], releases: [], fleet: 'delete', isSettled: false };
  const releases = [...target.releases].flatMap(([name, wanted]) => {
    const member = live.get(name);
    const isCurrent =
      member !== undefined && digestOf(member) === digestOf(wanted) && isOfSet(member, set.metadata.name);
    return isCurrent ? corrected(member, choice) : written(member, wanted, target.version);
  });
  return { target, store: [target], releases, isSettled: true };
}

/** Undoes an edit by hand with what the member has, whatever the set wants now. */
function corrected(member: Release, { revisions, latest }: Choice): Release[] {
  const { name, deletionTimestamp } = member.metadata;
  const version = revisionNameOf(member) ?? '';
  const same = [latest.releases.get(name)].find((wanted) => digestOf(wanted) === digestOf(member));
  const stored = revisions.get(version)?.releases.get(name) ?? same;
  const own = stored && withLiveCommits(stored, member, same);
  return own !== undefined && deletionTimestamp === undefined && isEdited(member, own)
    ? [written(member, own, version)]
    : [];
}

function inWaves(
  { set, latest, releases: live, fleet, now, isStale = () => false }: SetSituation,
  choice: Choice,
): Next {
  const { name } = set.metadata;
  const spec = fleetSpecOf(set, fleet?.spec.version);
  const target = targetOf(spec, choice);
  const strangers = [...latest.releases.keys()]
    .flatMap((one) => live.get(one) ?? [])
    .filter((one) => !isOfSet(one, name));
  // A Release that is taken over gets its spec from the Fleet, like any other change.
  if (strangers.length > 0)
    return { target, store: [], releases: strangers.map((one) => labelled(one, name)), isSettled: false };

  const isSettled = agrees(target, choice) && (fleet === undefined || hasCompleted(fleet, target));
  const from = isSettled ? () => latestRevision(choice) : provenFor(choice);
  const waiting = fleet && waitingForCanary(spec, choice, { now, isSettled, isStale });
  const created = [...latest.releases.keys()].flatMap((one) => {
    const isProven =
      fleet !== undefined ||
      choice.members.every(
        (member) => digestOf(member) === digestOf(latest.releases.get(member.metadata.name)),
      );
    const revision =
      live.has(one) || !isProven || waiting?.releases.has(one) === true ? undefined : from(one);
    const wanted = revision?.releases.get(one);
    return revision === undefined || wanted === undefined
      ? []
      : [{ revision, release: written(undefined, wanted, revision.version) }];
  });
  const releases = [
    ...created.map(({ release }) => release),
    ...choice.members.flatMap((member) => corrected(member, choice)),
  ];
  const store = [target, ...created.map(({ revision }) => revision)];
  const wanted = { ...spec, version: target.version };
  // A Release that comes back may be the canary, so the next revision is chosen once it is there.
  const isReturning = created.length > 0 && !isSettled;
  if (fleet !== undefined && (isReturning || canonicalJson(fleet.spec) === canonicalJson(wanted)))
    return { target, store, releases, isSettled, waiting };
  const metadata = fleet?.metadata ?? {
    name,
    namespace: set.metadata.namespace ?? '',
    ownerReferences: [ownedBy(set)],
  };
  return {
    target,
    store,
    releases,
    fleet: { apiVersion: API_VERSION, kind: 'Fleet', metadata, spec: wanted },
    isSettled: false,
  };
}

/**
 * The revision from which a Release returns during a rollout. An application that was added after the last completed one is only in the
 * revision of its other Releases, and must not lose its canary.
 */
function provenFor({ latest, members, revisions, proven }: Choice): (name: string) => Revision | undefined {
  const isLater = (name: string): boolean => proven.current?.releases.has(name) === false;
  let byApplication: Map<string, Revision | undefined> | undefined;
  return (name) => {
    const wanted = latest.releases.get(name);
    if (wanted === undefined || !isLater(name)) return proven.current;
    const applicationOf = applicationsIn(latest.releases);
    byApplication ??= new Map(
      members
        .filter((member) => isLater(member.metadata.name) && !isUnproven(member, proven))
        .map((member) => [applicationOf(member), revisions.get(revisionNameOf(member) ?? '')]),
    );
    return byApplication.get(applicationOf(wanted));
  };
}

function labelled(release: Release, set: string): Release {
  return {
    ...release,
    metadata: { ...release.metadata, labels: { ...release.metadata.labels, [SET_LABEL]: labelValue(set) } },
  };
}

export function fleetSpecOf(
  { metadata: { name }, spec }: ReleaseSet,
  version: string | undefined,
): FleetSpec {
  const { fleet, serviceAccountName } = spec;
  const selector = { matchLabels: { [SET_LABEL]: labelValue(name) } };
  return {
    ...fleet,
    ...(serviceAccountName !== undefined && { serviceAccountName }),
    ...(version !== undefined && { version }),
    members: { apiVersion: API_VERSION, kind: 'Release', selector, releaseSet: name },
  };
}

function hasCompleted({ spec, status = {} }: Fleet, { version }: Revision): boolean {
  const { reason } = conditionOf(status.conditions, 'Converged') ?? {};
  const isOver = reason === 'Completed' || reason === 'Diverged' || status.members?.total === 0;
  const isOnly =
    status.currentVersion === version || (status.currentVersion === undefined && status.members?.total === 0);
  return (
    isOver && isOnly && spec.version === version && status.version === version && status.hold === undefined
  );
}
