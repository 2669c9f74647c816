import pMap from 'p-map';
import type { Fleet } from '../../api/fleet/fleet.ts';
import { RESOURCES } from '../../api/group.ts';
import type { KubeObject } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import type { Sample } from '../../engine/fleet/members/member.ts';
import type { ApiResource } from '../../kube/resource.ts';
import type { Reflector } from '../../kube/watch/reflector.ts';
import type { Observer } from '../observer/observer.ts';
import type { StaleStatuses } from '../observer/staleStatuses.ts';
import type { Samples } from './samples.ts';

/** Where the controller has the members of a Fleet from. */
export interface MemberSource {
  resource: ApiResource;
  /** At least the members. */
  list: () => readonly KubeObject[];
  /** By the key of a member. */
  get: (key: string) => KubeObject | undefined;
  /** Waits until `list` has all changes so far, also those of the objects of these members. */
  catchUp: (signal: AbortSignal, members: readonly string[]) => Promise<void>;
  sampleOf: (object: KubeObject, fleet: Fleet) => Sample | undefined;
  isOnPausedCluster: (object: KubeObject) => boolean;
  /** Whether its Cluster answers. */
  isReachable: (object: KubeObject) => boolean;
}

export interface ReleaseMembers {
  /** All Releases, which the controller watches anyway. */
  releases: Reflector<Release>;
  isPaused: (release: Release) => boolean;
  isReachable: (release: Release) => boolean;
  stale: StaleStatuses;
  observerOf: (release: string) => Observer | undefined;
}

/** Clusters whose watches catch up at the same time, which takes a second. */
const CATCHING_UP = 256;

export function releaseSource(
  { releases, isPaused, isReachable, stale, observerOf }: ReleaseMembers,
  samples: Samples,
): MemberSource {
  return {
    resource: RESOURCES.Release,
    list: () => releases.list(),
    get: (key) => releases.get(key),
    catchUp: async (signal, members) => {
      const byCluster = Map.groupBy(members, observerOf);
      await Promise.all([
        releases.catchUp('Releases', signal),
        pMap(byCluster, ([observer, keys]) => observer?.catchUp(keys, signal), { concurrency: CATCHING_UP }),
      ]);
      await stale.hadTurns(members, signal);
      const seen = members.flatMap((key) => releases.get(key) ?? []);
      if (seen.some((release) => stale.health.has(release))) await releases.catchUp('Releases', signal);
    },
    sampleOf: (object) => samples.of(object as Release),
    isOnPausedCluster: (object) => isPaused(object as Release),
    isReachable: (object) => isReachable(object as Release),
  };
}
