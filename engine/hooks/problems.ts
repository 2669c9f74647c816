import { HOOK } from '../../api/annotations.ts';
import { MAX_HOOKS } from '../../api/limits.ts';
import { describe, keyOf } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import { isJob } from '../health/workloads.ts';
import type { Plan } from '../plan/plan.ts';
import { hookId, hooksOf } from './hook.ts';

/**
 * Checks the hooks in the render of a Release together with those in its spec.
 * @returns a message for each error, including what to do
 */
export function hookProblems(release: Release, plan: Pick<Plan, 'hooks'>): string[] {
  return [...renderHookProblems(plan), ...duplicates(release, plan), ...tooMany(release, plan)];
}

/** Rejects hooks that are not Jobs, because no other kind completes. */
export function renderHookProblems({ hooks }: Pick<Plan, 'hooks'>): string[] {
  return hooks
    .filter(({ object, ofChart }) => ofChart === undefined && !isJob(keyOf(object)))
    .map(
      ({ object, phase }) =>
        `${describe(keyOf(object))}: annotation ${HOOK}: ${phase}: only a Job (batch/v1) can be a hook: ` +
        'remove the annotation to apply the object as a resource, or use a Job',
    );
}

/** Rejects hooks with the same name, which `status.hooks` could not distinguish. */
function duplicates(release: Release, plan: Pick<Plan, 'hooks'>): string[] {
  const groups = Map.groupBy(hooksOf(release, plan), hookId);
  return [...groups.values()].flatMap(([hook, duplicate]) => {
    if (hook === undefined || duplicate === undefined) return [];
    const { phase, name, namespace } = hook;
    return [
      `spec.lifecycleHooks.${phase}: the render has a ${phase} hook that is also named ${name} in ${namespace}: ` +
        'rename one of them',
    ];
  });
}

function tooMany(release: Release, plan: Pick<Plan, 'hooks'>): string[] {
  const count = hooksOf(release, plan).length;
  if (count <= MAX_HOOKS) return [];
  return [
    `the Release has ${count} hooks, but at most ${MAX_HOOKS} are allowed: combine several into one Job`,
  ];
}
