import { SET_REASONS, type SetReason, type ReadyReason } from '../../api/conditions.ts';
import type { Fleet } from '../../api/fleet/fleet.ts';
import { MAX_NAMED_BY_SET } from '../../api/limits.ts';
import type { Release } from '../../api/release.ts';
import type { ReleaseSet, ReleaseSetStatus } from '../../api/set.ts';
import { firstLines, count } from '../../api/text.ts';
import { conditionOf, timestamp, withCondition } from '../status/conditions.ts';
import { standingOf } from '../summary/standing.ts';
import { withCommits } from './commits.ts';
import { isOwnFleet, type SetDecision, type SetSituation } from './decide.ts';
import { digestOf, revisionNameOf } from '../revisions/revision.ts';
import { isLeftOut } from './target.ts';

export type Verdict = readonly [reason: SetReason, message: string];
type State = 'ready' | 'failed' | 'outdated' | 'missing' | 'progressing';

const NAMED = 5;

/** The status with another Ready condition. */
export function withVerdict(
  { metadata }: ReleaseSet,
  { hasFailed, ...status }: ReleaseSetStatus,
  [reason, message]: Verdict,
  now: Date,
): ReleaseSetStatus {
  const { generation = 0 } = metadata;
  const { status: value, isFailure } = SET_REASONS[reason];
  const conditions = withCondition(
    status.conditions ?? [],
    'Ready',
    { status: value, reason, message },
    { now: timestamp(now), generation },
  );
  const isFailed = isFailure || (hasFailed === true && value !== 'True');
  return { ...status, observedGeneration: generation, conditions, ...(isFailed && { hasFailed: true }) };
}

/** A set is ready only if each Release that it generates exists, is up to date, and is ready. */
export function setStatusOf(situation: SetSituation, decision: SetDecision): ReleaseSetStatus {
  const { set, latest, now } = situation;
  const { target, members, orphans, pruning } = decision;
  const byName = new Map(members.map((member) => [member.metadata.name, member]));
  const changing = new Set(decision.releases.map(({ metadata }) => metadata.name));
  const states = Map.groupBy([...latest.releases.keys()].sort(), (name) => {
    const state = stateOf(byName.get(name), latest.releases.get(name));
    return state === 'ready' && changing.has(name) ? 'outdated' : state;
  });
  const those = (state: State): string[] => states.get(state) ?? [];
  const notReady = (['failed', 'progressing', 'missing', 'outdated'] as const).flatMap(those);
  const orphaned = orphans.map(({ metadata }) => metadata.name).sort();
  const { conditions = [], hasFailed, revisions } = set.status ?? {};
  const generated = decision.conflicts.length === 0 ? decision.generated : set.status?.generated;
  const status: ReleaseSetStatus = {
    conditions,
    ...(hasFailed !== undefined && { hasFailed }),
    ...(revisions && { revisions }),
    ...(generated !== undefined && { generated }),
    revision: target.version,
    releases: {
      total: latest.releases.size,
      ready: those('ready').length,
      failed: those('failed').length,
      outdated: those('outdated').length,
      missing: those('missing').length,
      orphaned: orphaned.length,
    },
    ...(notReady.length > 0 && { notReady: notReady.slice(0, MAX_NAMED_BY_SET) }),
    ...(orphaned.length > 0 && { orphaned: orphaned.slice(0, MAX_NAMED_BY_SET) }),
    ...pruning.status,
  };
  const judged = withVerdict(set, status, verdictOf(situation, decision, { those, notReady, orphaned }), now);
  const pinned = members.find((one) => one.spec.pin !== undefined && revisionNameOf(one) === generated);
  return withCommits({ ...situation, pinned: pinned?.metadata.name }, judged);
}

function stateOf(live: Release | undefined, wanted: Release | undefined): State {
  if (live === undefined || live.metadata.deletionTimestamp !== undefined) return 'missing';
  const ready = conditionOf(live.status?.conditions, 'Ready');
  if (ready === undefined || ready.observedGeneration !== live.metadata.generation) return 'progressing';
  if (
    ['Failed', 'RolledBack', 'Degraded'].includes(
      standingOf(live, { reason: ready.reason as ReadyReason, message: ready.message }).state,
    )
  )
    return 'failed';
  if (digestOf(live) !== digestOf(wanted) && !isLeftOut(live)) return 'outdated';
  return ready.status === 'True' ? 'ready' : 'progressing';
}

/** A Release that is left out counts as ready with the version that it has. */
function runsAnother(live: Release, wanted: Release | undefined): boolean {
  return wanted !== undefined && (live.spec.pin !== undefined || digestOf(live) !== digestOf(wanted));
}

function verdictOf(
  { set, fleet, latest }: SetSituation,
  decision: SetDecision,
  {
    those,
    notReady,
    orphaned,
  }: { those: (state: State) => string[]; notReady: string[]; orphaned: string[] },
): Verdict {
  const { conflicts, pruning, target } = decision;
  const { name, namespace = '' } = set.metadata;
  const named = (names: readonly string[]): string =>
    `${count(names.length, 'Release')} (${firstLines(names, NAMED).join(', ')})`;
  if (conflicts.length > 0)
    return ['Conflict', [...firstLines(conflicts, NAMED), 'nothing is written or deleted'].join('\n')];
  const own = fleet !== undefined && isOwnFleet(fleet, set) ? fleet : undefined;
  const stopped = own !== undefined && decision.fleet === undefined ? stoppedText(own) : undefined;
  const waiting =
    those('missing').length > 0 && own !== undefined
      ? `\n${named(those('missing'))} will be created when the last rollout has completed, the Fleet is not held, and their application is proven in its canary`
      : '';
  if (stopped !== undefined)
    return ['RolloutStopped', `${stopped}${waiting}\nkubectl convoy fleet why ${name} -n ${namespace}`];
  const { heldBy, closure } = pruning;
  const before = heldBy
    ? `Convoy begins to apply ${named(heldBy.toSorted())}`
    : closure && `the windows of the Fleet allow it (${closure})`;
  const held =
    before === undefined || orphaned.length === 0
      ? ''
      : `\nno longer generated: ${named(orphaned)}, not deleted before ${before}; delete one that is in the way yourself`;
  const failed =
    those('failed').length > 0 ? `failed: ${named(those('failed'))}${waiting}${held}` : undefined;
  const { unread = [] } = latest;
  const doubt =
    unread.length === 0
      ? 'more than spec.prune.max allows to delete'
      : `perhaps only because a generator cannot read the submodule or broken link ${firstLines(unread, NAMED).join(', ')} (if it has no elements, add it to exclude)`;
  const approval =
    pruning.status.pruneApproval &&
    `no longer generated, and ${doubt}: ${named(orphaned)}\nkubectl convoy set approve-prune ${name} ${pruning.status.pruneApproval} -n ${namespace}`;
  // After a rename, the new Releases fail until the old ones are deleted.
  if (failed !== undefined) return ['ReleasesFailed', [failed, approval ?? []].flat().join('\n')];
  if (approval !== undefined) return ['WaitingForApproval', approval];
  if (notReady.length > 0)
    return ['Progressing', `revision ${target.version}: waiting for ${named(notReady)}${waiting}${held}`];
  const converged = conditionOf(own?.status?.conditions, 'Converged');
  const isConverged = converged?.status === 'True' && own?.status?.version === own?.spec.version;
  if (decision.fleet !== undefined || (own !== undefined && latest.releases.size > 0 && !isConverged))
    return [
      'Progressing',
      `revision ${target.version}: ${converged?.status === 'False' ? converged.message : 'its rollout begins'}`,
    ];
  const left = orphaned.length === 0 ? '' : `; no longer generated: ${named(orphaned)}`;
  const behind = decision.members
    .filter((member) => runsAnother(member, latest.releases.get(member.metadata.name)))
    .map(({ metadata }) => metadata.name)
    .sort();
  const kept = behind.length === 0 ? '' : `; pinned or held: ${named(behind)}`;
  return [
    'ReleasesReady',
    `${count(latest.releases.size - behind.length, 'Release')} ready at revision ${target.version}${kept}${held || left}`,
  ];
}

/** Why the Fleet does not get on without a decision. */
function stoppedText({ metadata, spec, status = {} }: Fleet): string | undefined {
  const ready = conditionOf(status.conditions, 'Ready');
  const converged = conditionOf(status.conditions, 'Converged');
  if (status.hold?.declared === spec.version && status.hold !== undefined)
    return `the Fleet is held at ${status.hold.version}, so revision ${spec.version} is not rolled out: commit a fix or a revert, or try it again with kubectl convoy fleet clear-hold ${metadata.name} -n ${metadata.namespace ?? ''} --reason "…"`;
  if (status.version === spec.version && (converged?.reason === 'Paused' || converged?.reason === 'Aborted'))
    return converged.message;
  return ['AccessDenied', 'MemberConflict', 'UnexpectedError'].includes(ready?.reason ?? '')
    ? ready?.message
    : undefined;
}
