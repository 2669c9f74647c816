import { DELETE_PHASES } from '../../api/annotations.ts';
import { groupOf, keyOf, type KubeObject, type ObjectKey } from '../../api/object.ts';
import type { HookStatus } from '../../api/release.ts';
import { deletePoliciesOf, keptBy, runsToEnd } from '../objects/helmAnnotations.ts';
import { valueAt } from '../objects/pointer.ts';

type Result = 'Succeeded' | 'Failed';

/** The object of a hook of a chart, and when it is deleted. */
export interface ChartHook {
  object: KubeObject;
  /** Whether an object with its name is deleted first; otherwise it is updated. */
  isReplaced: boolean;
  /** If not, it has succeeded when it exists. */
  isAwaited: boolean;
  deleteIf: Result[];
  /** Whether it is only deleted at the end of the sync, since later phases may use it. */
  outlastsPhase: boolean;
}

/** Kinds that take data along. */
const WITH_DATA: ReadonlySet<string> = new Set(['Namespace', 'PersistentVolume', 'PersistentVolumeClaim']);

/** In other groups, a Job may be a lasting one, with state. */
const OF_RUNS: ReadonlySet<string> = new Set(['argoproj.io', 'tekton.dev']);

/**
 * Reads `helm.sh/hook-delete-policy` (docs/reference/content-helm.md, "Hooks").
 * @param options `isShared`: the render also applies an object with this name
 */
export function chartHookOf(
  object: KubeObject,
  { isShared, isArgo = false }: { isShared: boolean; isArgo?: boolean },
): ChartHook {
  const key = keyOf(object);
  const isKept = isShared || key.kind === 'CustomResourceDefinition' || keptBy(object) !== undefined;
  const given = deletePoliciesOf(object);
  const standard = key.group === '' && WITH_DATA.has(key.kind) ? [] : ['before-hook-creation'];
  const policies = isKept ? [] : given.length > 0 ? given : standard;
  const isAwaited = runsToEnd(key) || (isArgo && hasResult(object));
  const isRepeatable =
    isWork(key) && !isKept && (OF_RUNS.has(key.group) || policies.includes('hook-succeeded'));
  return {
    object,
    isAwaited,
    outlastsPhase: isArgo && !(isAwaited && isWork(key)),
    // A Job that exists would not run again.
    isReplaced: runsToEnd(key) || (isAwaited && isRepeatable) || policies.includes('before-hook-creation'),
    deleteIf: (['Succeeded', 'Failed'] as const).filter((result) =>
      policies.includes(`hook-${result.toLowerCase()}`),
    ),
  };
}

const WORK = /(?<!Cron|Scheduled|Scaled|Recurring|Test(?=Workflow))(Job|Run|Workflow)$/;

/** Whether an object of the kind is one run of some work, by its name. */
export function isWork(key: Pick<ObjectKey, 'group' | 'kind'>): boolean {
  return runsToEnd(key) || WORK.test(key.kind);
}

/** Whether a hook has only succeeded when its status says so. */
export function hasResult(object: KubeObject): boolean {
  const isBackup = /(?<!Scheduled)(Backup|Restore)$/.test(object.kind);
  return (isWork(keyOf(object)) || isBackup) && valueAt(object, '/spec/schedule') === undefined;
}

/** The object that runs a hook. */
export function hookKey({ namespace, name, job, object }: HookStatus): ObjectKey {
  if (object === undefined) return { group: 'batch', kind: 'Job', namespace, name: job ?? '' };
  return { group: groupOf(object.apiVersion), kind: object.kind, namespace, name };
}

/** Whether the object of a hook still has to be deleted because of its result. */
export function isSpent({ state, uid, object }: HookStatus): boolean {
  if (uid === undefined || object === undefined || object.deleted === true) return false;
  return object.deleteIf?.some((result) => result === state) === true;
}

/** Whether a deletion waits for a user, who can run its hook again with a sync request. */
export function failedDeleteHook(hooks: readonly HookStatus[] = []): HookStatus | undefined {
  return hooks.find(({ phase, state }) => DELETE_PHASES.some((one) => one === phase) && state === 'Failed');
}
