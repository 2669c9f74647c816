import { DELETE_PHASES, PRUNE, PRUNE_DISABLED } from '../../api/annotations.ts';
import { describe, groupOf, keyOf, type KubeObject, type ObjectKey } from '../../api/object.ts';
import type { HookStatus, Release } from '../../api/release.ts';
import { deletePoliciesOf, runsToEnd } from '../objects/helmAnnotations.ts';
import { firstLines } from '../../api/text.ts';
import { chartPhasesOf } from '../plan/annotations.ts';
import type { Plan } from '../plan/plan.ts';

type Result = 'Succeeded' | 'Failed';

/** The object of a hook of a chart, and when it is deleted. */
export interface ChartHook {
  object: KubeObject;
  /** Whether an object with its name is deleted first; otherwise it is updated. */
  isReplaced: boolean;
  deleteIf: Result[];
}

/** Kinds that take data along. */
const WITH_DATA: ReadonlySet<string> = new Set(['Namespace', 'PersistentVolume', 'PersistentVolumeClaim']);

/**
 * Reads `helm.sh/hook-delete-policy` (docs/content-helm.md, "Hooks").
 * @param options `isShared`: the render also applies an object with this name
 */
export function chartHookOf(object: KubeObject, { isShared }: { isShared: boolean }): ChartHook {
  const key = keyOf(object);
  const isKept =
    isShared ||
    key.kind === 'CustomResourceDefinition' ||
    object.metadata.annotations?.[PRUNE] === PRUNE_DISABLED;
  const given = deletePoliciesOf(object);
  const standard = key.group === '' && WITH_DATA.has(key.kind) ? [] : ['before-hook-creation'];
  const policies = isKept ? [] : given.length > 0 ? given : standard;
  return {
    object,
    // A Job that exists would not run again.
    isReplaced: runsToEnd(key) || policies.includes('before-hook-creation'),
    deleteIf: (['Succeeded', 'Failed'] as const).filter((result) =>
      policies.includes(`hook-${result.toLowerCase()}`),
    ),
  };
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

/** Whether an object is only a delete hook, and the Release does not ask for these. */
export function isIdleHook(object: KubeObject, release: Release | undefined): boolean {
  if (release?.spec.content?.helm?.deleteHooks === true) return false;
  return chartPhasesOf(object)?.every((phase) => DELETE_PHASES.some((one) => one === phase)) === true;
}

/** A warning if a chart has delete hooks that will not run. */
export function idleDeleteHooks({ hooks }: Pick<Plan, 'hooks'>, release: Release | undefined): string[] {
  const idle = hooks.filter(({ object }) => runsToEnd(keyOf(object)) && isIdleHook(object, release));
  const names = [...new Set(idle.map(({ object }) => describe(keyOf(object))))];
  if (names.length === 0) return [];
  return [
    `${firstLines(names, 3).join(', ')}: delete hooks run only with spec.content.helm.deleteHooks: true`,
  ];
}
