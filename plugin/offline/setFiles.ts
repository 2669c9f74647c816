import type { Cluster } from '../../api/cluster.ts';
import { API_VERSION } from '../../api/group.ts';
import type { KubeObject } from '../../api/object.ts';
import type { ReleaseSet } from '../../api/set.ts';
import { CliProblem } from '../../client/base/problem.ts';
import { reviewSet } from '../../engine/admission/set.ts';

/**
 * The sets among objects from files, and the Clusters that they can select without a cluster.
 * @throws CliProblem if a set is invalid
 */
export async function setsAmong(
  objects: readonly KubeObject[],
  namespace: string,
): Promise<{ sets: ReleaseSet[]; clusters: Cluster[] }> {
  const ofKind = (kind: string): KubeObject[] =>
    objects
      .filter((one) => one.apiVersion === API_VERSION && one.kind === kind)
      .map((one) => ({ ...one, metadata: { namespace, ...one.metadata } }));
  const sets = ofKind('ReleaseSet');
  for (const set of sets) {
    const { problems } = await reviewSet(set);
    if (problems.length > 0)
      throw new CliProblem(`ReleaseSet ${set.metadata.name} is invalid`, {
        why: problems,
        hints: ['see docs/reference/sets.md'],
      });
  }
  return { sets: sets as ReleaseSet[], clusters: ofKind('Cluster') as Cluster[] };
}
