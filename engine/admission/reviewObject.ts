import type { ConvoyKind } from '../../api/group.ts';
import type { KubeObject } from '../../api/object.ts';
import type { RenderLimits } from '../objects/limits.ts';
import { reviewFleet, reviewFleetAction } from './fleet.ts';
import { reviewRuleSet } from './healthRules.ts';
import { reviewCluster } from './identity.ts';
import { reviewRelease } from './release.ts';
import type { Review } from './review.ts';
import { reviewSet } from './set.ts';

type Reviewer = (object: KubeObject, namespace: string, limits?: Partial<RenderLimits>) => Promise<Review>;

/** The review function of each kind that users write. */
const REVIEWS: Readonly<Partial<Record<ConvoyKind, Reviewer>>> = {
  Release: reviewRelease,
  Cluster: reviewCluster,
  GlobalHealthRuleSet: reviewRuleSet,
  Fleet: reviewFleet,
  FleetAction: reviewFleetAction,
  ReleaseSet: reviewSet,
};

/**
 * Checks an object of a Convoy kind before it is stored, without access to a cluster.
 * @param namespace namespace of the object
 * @param limits for its inline source
 * @returns undefined if the kind does not belong to Convoy or is written only by the controller
 */
export async function reviewObject(
  object: KubeObject,
  namespace: string,
  limits?: Partial<RenderLimits>,
): Promise<Review | undefined> {
  return Object.hasOwn(REVIEWS, object.kind)
    ? await REVIEWS[object.kind as ConvoyKind]?.(object, namespace, limits)
    : undefined;
}
