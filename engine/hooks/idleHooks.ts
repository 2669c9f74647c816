import { DELETE_PHASES } from '../../api/annotations.ts';
import { describe, keyOf, type KubeObject } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import { firstLines } from '../../api/text.ts';
import { runsToEnd } from '../objects/helmAnnotations.ts';
import { chartPhasesOf } from '../plan/annotations.ts';
import type { Plan } from '../plan/plan.ts';
import { wantsDeleteHooks } from './hook.ts';

/** Whether an object is only a delete hook, and the Release does not ask for these. */
export function isIdleHook(object: KubeObject, release: Release | undefined): boolean {
  if (release !== undefined && wantsDeleteHooks(release.spec)) return false;
  return chartPhasesOf(object)?.every((phase) => DELETE_PHASES.some((one) => one === phase)) === true;
}

/** A warning if a chart has delete hooks that will not run. */
export function idleDeleteHooks({ hooks }: Pick<Plan, 'hooks'>, release: Release | undefined): string[] {
  const idle = hooks.filter(({ object }) => runsToEnd(keyOf(object)) && isIdleHook(object, release));
  const names = [...new Set(idle.map(({ object }) => describe(keyOf(object))))];
  if (names.length === 0) return [];
  return [`${firstLines(names, 3).join(', ')}: delete hooks run only with spec.content.deleteHooks: true`];
}
