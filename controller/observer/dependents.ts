import { isDeepStrictEqual } from 'node:util';
import type { Release } from '../../api/release.ts';
import { clusterWaveStatusOf } from '../../engine/waves/clusterWave.ts';
import type { Reflector } from '../../kube/watch/reflector.ts';
import { Uses } from '../base/uses.ts';
import { storeKey } from '../../api/object.ts';
import { hasGoneBack } from '../../engine/waves/dependencies.ts';
import { appliedInputsOf } from '../../engine/waves/inputs.ts';

/** Wakes the Releases that wait for another one when that changes. @returns which ones wait for which */
export function watchDependencies(releases: Reflector<Release>, wake: (release: string) => void): Uses {
  const waiting = new Uses();
  const changed = (release: Release): void => waiting.usersOf(storeKey(release)).forEach((key) => wake(key));
  const facts = (release: Release): unknown => [
    clusterWaveStatusOf(release),
    appliedInputsOf(release),
    hasGoneBack(release),
    release.metadata.generation,
  ];
  const onUpdate = (release: Release, before: Release): void => {
    const isAwaited = waiting.usersOf(storeKey(release)).size > 0;
    if (isAwaited && !isDeepStrictEqual(facts(release), facts(before))) changed(release);
  };
  releases.addHandler({ onAdd: changed, onUpdate, onDelete: changed });
  return waiting;
}
