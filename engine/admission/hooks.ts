import { HOOK_PHASES } from '../../api/annotations.ts';
import type { ReleaseSpec } from '../../api/release.ts';
import { listAt } from '../objects/podSpec.ts';

/**
 * Checks that the `job` of each hook is a JobSpec, which the schema does not validate. @returns one message per
 * invalid hook
 */
export function hookProblems({ lifecycleHooks = {} }: ReleaseSpec): string[] {
  return HOOK_PHASES.flatMap((phase) =>
    (lifecycleHooks[phase] ?? []).flatMap(({ job }, index) => {
      if (listAt(job, ['template', 'spec', 'containers']).length > 0) return [];
      return [
        `spec.lifecycleHooks.${phase}[${index}].job: has no template.spec.containers: write the spec of a Job (batch/v1)`,
      ];
    }),
  );
}
