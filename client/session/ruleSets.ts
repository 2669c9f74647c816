import { RESOURCES } from '../../api/group.ts';
import type { GlobalHealthRuleSet } from '../../api/healthRules.ts';
import type { Release } from '../../api/release.ts';
import type { KubeClient } from '../../kube/client.ts';
import { isForbidden, isNotFound } from '../../kube/transport/errors.ts';
import { shippedManifests } from '../base/shipped.ts';

/**
 * The rule sets for Releases that no installed controller assesses. Those that come with Convoy stand in for any that the cluster lacks.
 * @throws ApiError if a Release selects rule sets, and the user may not list them
 */
export async function ruleSetsFor(
  client: KubeClient,
  releases: readonly Release[],
): Promise<GlobalHealthRuleSet[]> {
  const selects = releases.some(({ spec }) => spec.healthAssessment?.globalRuleSetSelector !== undefined);
  const { items } = await client
    .listAll<GlobalHealthRuleSet>(RESOURCES.GlobalHealthRuleSet)
    .catch((error: unknown) => {
      if (!isNotFound(error) && (selects || !isForbidden(error))) throw error;
      return { items: [] };
    });
  const shipped = Object.values(shippedManifests('health/'))
    .flat()
    .filter((object): object is GlobalHealthRuleSet => object.kind === 'GlobalHealthRuleSet');
  return [...new Map([...shipped, ...items].map((set) => [set.metadata.name, set])).values()];
}
