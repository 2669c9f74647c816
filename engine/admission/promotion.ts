// Checks `syncPolicy.promoteFrom`, so that no Release waits for a promotion that cannot come.
//
// Example: production promotes from staging. A user now lets staging promote from production, which is rejected as a cycle.
import type { Release } from '../../api/release.ts';
import { earlierStagesOf } from '../promotion/stageRefs.ts';
import { hasOwnRevisions } from '../source/place.ts';

const FIELD = 'spec.syncPolicy.promoteFrom';

/** The problems that a Release shows by itself. */
export function promotionProblems({ metadata, spec }: Release, namespace: string): string[] {
  const stages = earlierStagesOf({ metadata: { ...metadata, namespace }, spec });
  if (stages.length === 0) return [];
  const problems = [];
  if (!hasOwnRevisions(spec.source))
    problems.push(
      `${FIELD}: the source has no revisions that stages could share: use a source from Git, a registry, a Helm repository, a URL or Flux, or use spec.syncPolicy.dependsOn`,
    );
  if (stages.some(({ key }) => key === `${namespace}/${metadata.name}`))
    problems.push(`${FIELD}: the Release names itself: name the stage before it`);
  return problems;
}

/**
 * Searches the earlier stages of a Release for a way back to it. All Releases are named by their keys.
 * @param earlierOf the stages that another Release promotes from
 * @returns the cycle, which begins and ends with the Release
 */
export function cycleOfStages(
  own: string,
  earlier: readonly string[],
  earlierOf: (key: string) => readonly string[],
): string[] | undefined {
  const paths = new Map(earlier.map((key) => [key, [own, key]]));
  // The loop also visits what it adds.
  for (const [key, path] of paths) {
    if (key === own) return path;
    for (const next of earlierOf(key)) if (!paths.has(next)) paths.set(next, [...path, next]);
  }
  return undefined;
}

export function cycleProblem(cycle: readonly string[]): string {
  return `${FIELD}: these Releases would promote from each other: ${cycle.join(' → ')}: remove one of these entries`;
}
