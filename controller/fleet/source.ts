import pMap from 'p-map';
import type { Fleet } from '../../api/fleet/fleet.ts';
import { RESOURCES } from '../../api/group.ts';
import type { KubeObject } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import type { Member, Sample } from '../../engine/fleet/members/member.ts';
import type { ApiResource } from '../../kube/resource.ts';
import type { Reflector } from '../../kube/watch/reflector.ts';
import type { Observer } from '../observer/observer.ts';
import type { Samples } from './samples.ts';

/** Where the controller has the members of a Fleet from. */
export interface MemberSource {
  resource: ApiResource;
  /** At least the members. */
  list: () => readonly KubeObject[];
  /** By the key of a member. */
  get: (key: string) => KubeObject | undefined;
  /** Waits until `list` has all changes so far, and `isStale` all changes of the objects of these members. */
  catchUp: (signal: AbortSignal, members: readonly string[]) => Promise<void>;
  /** Whether the status of a member is known to be behind its objects. */
  isStale?: (member: string) => boolean;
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
  isStale: (release: Release) => boolean;
  observerOf: (release: string) => Observer | undefined;
}

/** Watches that catch up at the same time. Each takes a second, and replaces a request that is open anyway. */
const CATCHING_UP = 512;

/** Keys of the members whose health speaks for a version. */
export function witnessesOf(version: string | undefined, members: readonly Member[]): string[] {
  return members
    .filter((member) => member.version === version && member.isHealthy === true)
    .filter(({ skippedBy, isReachable }) => skippedBy === undefined && isReachable)
    .map(({ key }) => key);
}

export function releaseSource(
  { releases, isPaused, isReachable, isStale, observerOf }: ReleaseMembers,
  samples: Samples,
): MemberSource {
  return {
    resource: RESOURCES.Release,
    list: () => releases.list(),
    get: (key) => releases.get(key),
    catchUp: async (signal, members) => {
      const watches = new Set(members.flatMap((key) => observerOf(key)?.healthWatchesOf(key) ?? []));
      await Promise.all([
        releases.catchUp('Releases', signal),
        pMap(watches, (watch) => watch.catchUp(signal), { concurrency: CATCHING_UP }),
      ]);
    },
    isStale: (key) => {
      const release = releases.get(key);
      return release !== undefined && isStale(release);
    },
    sampleOf: (object) => samples.of(object as Release),
    isOnPausedCluster: (object) => isPaused(object as Release),
    isReachable: (object) => isReachable(object as Release),
  };
}
