// The question of a poll (poll.ts), and what another Release or a set replies when it is asked which objects it wants.
import type { KubeObject } from '../../../api/object.ts';
import type { Release } from '../../../api/release.ts';
import { changesSpec } from '../../../engine/drift/comparable.ts';
import type { Families } from '../../../engine/prune/neighbors.ts';
import { type ReleaseOrSet } from '../../../engine/prune/neighbors.ts';
import type { WantedObjects } from '../../../engine/prune/wantedObjects.ts';
import { HOME } from '../../run/services.ts';
import type { ReleaseRun } from '../../run/run.ts';
import type { Inputs } from '../../../engine/waves/inputs.ts';

export interface PollOptions {
  /** The render of the Release that asks. `inputs` is absent if it is not what its source has, as under a pin. */
  own: (WantedObjects & { revision: string; inputs: Inputs | undefined }) | undefined;
  /** UIDs of the Releases to which objects are being handed over. They are rendered even if they have applied their source. */
  nextOwners: ReadonlySet<string | undefined>;
  isAboutData: boolean;
}

/** The Release or set may want any object. */
export interface NoAnswer {
  kind: 'no answer';
  why: string;
  /** The silence has begun with the change that is being pruned, so it is not an old fault. */
  isNew?: boolean;
  /** The Releases and sets that it has not applied yet. */
  coming?: readonly KubeObject[];
  /** The branch or tag that it has followed is gone, so nothing can have moved to it. */
  isRefGone?: boolean;
}

type Answer =
  /** It was rendered for this question. */
  | { kind: 'rendered'; wants: WantedObjects }
  /** It has applied its source, and so wants no object of another Release. Its objects may still refer to some by name. */
  | { kind: 'applied'; names: WantedObjects['names'] }
  /** It makes the Release that is being deleted again. */
  | { kind: 'makes it again' };

export type Reply = { from: ReleaseOrSet } & (Answer | NoAnswer);

export const NOT_RENDERED = 'it cannot be rendered';
export const NOT_APPLIED = 'it has Releases that it has not applied yet';

/** How many Releases or sets are asked at the same time. */
export const AT_ONCE = 4;

/**
 * The Releases and sets in a render that do not exist like that yet. They cannot be asked, and may want any object.
 * @param isApplied the render is applied, so a child with another spec is no sign of a change to come
 */
export function comingIn(
  run: ReleaseRun,
  families: Families,
  { children }: WantedObjects,
  isApplied: boolean,
): KubeObject[] {
  return children.filter((child) => {
    if (!mayMatter(run, child)) return false;
    const live = families.find(child);
    if (live === undefined || live.metadata.deletionTimestamp !== undefined) return true;
    return !isApplied && changesSpec(child, live);
  });
}

/** Whether a child may write to the cluster of the asking Release, or may make Releases that do. */
function mayMatter({ services: { home, others }, release }: ReleaseRun, child: KubeObject): boolean {
  const isWatched = home.onlyNamespace === undefined || child.metadata.namespace === home.onlyNamespace;
  if (!isWatched) return false;
  if (child.kind !== 'Release') return true;
  const target = others.targetOf({ spec: {}, ...child } as Release);
  return target === HOME || target === others.targetOf(release);
}
