import { createHash } from 'node:crypto';
import { APPROVE_PRUNE, PRUNE, PRUNE_DISABLED } from '../../api/annotations.ts';
import { DEFAULTS, PRUNE_WAIT_MS } from '../../api/limits.ts';
import { GROUP } from '../../api/group.ts';
import type { Release } from '../../api/release.ts';
import type { ReleaseSet, ReleaseSetStatus } from '../../api/set.ts';
import { allowed } from '../fleet/evidence/budget.ts';
import { asNeighbor } from '../prune/neighbors.ts';
import { mayGoNow } from '../prune/verdict.ts';
import { conditionOf, timestamp } from '../status/conditions.ts';
import { homeOf, isOtherApplication } from './siblings.ts';
import { closureAt } from '../time/windows.ts';

const HOUR_MS = 3_600_000;

export interface Pruning {
  /** Their deletion is recorded in the stored status. */
  deletions: Release[];
  status: Pick<ReleaseSetStatus, 'prunes' | 'pruneApproval'>;
  /** When the oldest deletion stops counting, in milliseconds since the epoch. */
  requeueAt?: number;
  /** The Releases that hold deletions back, because they have not begun to apply. */
  heldBy?: string[];
  /** Why a window of the Fleet holds them back. */
  closure?: string;
}

export interface PruneInput {
  /** The Releases of the set that are still generated, and those that are not. */
  members: readonly Release[];
  orphans: readonly Release[];
  /** The members that have not said yet which objects they take with the latest revision. */
  undecided?: readonly Release[];
  /** No rollout is under way, and no Release is missing. */
  isSettled: boolean;
  /** An orphan may only seem to be one, so every deletion needs approval. */
  isUnsure?: boolean;
  now: Date;
}

const BEHIND_OTHERS: ReadonlySet<string> = new Set([
  'WaitingForClusterWave',
  'ClusterWaveFailed',
  'WaitingForDependency',
  'DependencyFailed',
]);

const reasonOf = ({ status }: Release): string => conditionOf(status?.conditions, 'Ready')?.reason ?? '';
const idOf = ({ metadata: { uid = '' } }: Release): string => uid.slice(0, 13);

/** The only place that decides to delete a Release of a set (docs/reference/sets.md, "Deleting"). */
export function decidePrune(
  { metadata, spec, status = {} }: ReleaseSet,
  { members, orphans, undecided = [], isSettled, isUnsure = false, now }: PruneInput,
): Pruning {
  const prunes = (status.prunes ?? []).filter(({ at }) => now.getTime() - Date.parse(at) < HOUR_MS);
  const [oldest] = prunes;
  const kept: Pruning = {
    deletions: [],
    status: oldest ? { prunes } : {},
    ...(oldest && { requeueAt: Date.parse(oldest.at) + HOUR_MS }),
  };
  if (spec.prune?.orphaned !== true || !isSettled) return kept;
  // Those that wait for a Release which needs the deletion would wait for ever. They have said which data they want.
  const isNeeded = members.some((one) => reasonOf(one) === 'OwnershipConflict');
  const heldBy = members
    .filter((one) => !hasTried(one) && !(isNeeded && BEHIND_OTHERS.has(reasonOf(one))))
    .map((one) => one.metadata.name);
  if (heldBy.length > 0) return { ...kept, heldBy };
  const due = orphans.filter((one) => !isProtected(one) && one.metadata.deletionTimestamp === undefined);
  const closure = due.length === 0 ? undefined : closureAt(spec.fleet?.windows, now.getTime());
  if (closure !== undefined)
    return {
      ...kept,
      closure: closure.why,
      requeueAt: Math.min(closure.until ?? Infinity, kept.requeueAt ?? Infinity),
    };
  const byHome = Map.groupBy(undecided, (one) => homeOf(one, spec.fleet));
  const heirs = due.map((orphan) =>
    byHome.get(homeOf(orphan, spec.fleet))?.find((one) => isOtherApplication(one, orphan)),
  );
  const going = due.filter((orphan, at) => {
    const silent = [heirs[at] ?? []]
      .flat()
      .map((one) => ({ ...asNeighbor(one, orphan), why: 'its turn has not come' }));
    const situation = {
      release: { metadata: { name: metadata.name }, spec: {} },
      manifests: [],
      limitMs: PRUNE_WAIT_MS,
      now: now.getTime(),
    };
    return (
      mayGoNow(
        { group: GROUP, kind: 'Release', namespace: metadata.namespace ?? '', name: orphan.metadata.name },
        { ...situation, answersFor: () => ({ silent }) },
      ).is === 'go'
    );
  });
  if (going.length < due.length) kept.heldBy = [...new Set(heirs.flatMap((one) => one?.metadata.name ?? []))];
  const recorded = new Set(prunes.flatMap(({ uids }) => uids));
  const deletions = going.filter((one) => recorded.has(idOf(one)));
  // Those that are held count too, or the first ones of a mass deletion would pass the limit.
  const uids = due
    .map(idOf)
    .filter((uid) => !recorded.has(uid))
    .sort();
  if (deletions.length === going.length) return { ...kept, deletions };
  const all = new Set([...[...members, ...orphans].map(idOf), ...recorded]).size;
  const most = isUnsure ? 0 : Math.max(1, allowed(spec.prune.max ?? DEFAULTS.maxPruned, all, 'down'));
  const pruneApproval = createHash('sha256').update(uids.join()).digest('hex').slice(0, 16);
  if (recorded.size + uids.length > most && metadata.annotations?.[APPROVE_PRUNE] !== pruneApproval)
    return { ...kept, deletions, status: { ...kept.status, pruneApproval } };
  return {
    deletions,
    status: { prunes: [...prunes, { at: timestamp(now), uids }] },
    requeueAt: now.getTime(),
  };
}

/** Whether the set, and not a user, has deleted a member. */
export function hasPruned({ status }: ReleaseSet, member: Release): boolean {
  return status?.prunes?.some(({ uids }) => uids.includes(idOf(member))) === true;
}

/** Only the status says that a paused Cluster suspends a Release. */
export function isProtected({ metadata, spec, status }: Release): boolean {
  return (
    metadata.annotations?.[PRUNE] === PRUNE_DISABLED ||
    spec.suspend === true ||
    spec.pin !== undefined ||
    conditionOf(status?.conditions, 'Ready')?.reason === 'Suspended'
  );
}

/** A Release that takes the place of another one has to know its objects before that one deletes them. */
function hasTried({ status = {} }: Release): boolean {
  const hasBegun = status.lastSuccessful !== undefined || (status.inventory?.entries ?? 0) > 0;
  return hasBegun || conditionOf(status.conditions, 'Ready')?.reason === 'OwnershipConflict';
}
