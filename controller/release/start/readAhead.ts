// Begins together the reads that the first reconcile of a command would make one after the other. The controller of a command starts with
// empty caches, and its API server may be far away.
//
// Example: `apply --local` changes a chart. The watch of its upload, its stored renders and the kinds of the cluster are read while the
// inventory is. Each step then finds its answer in the cache that it always uses.
import { storeKey } from '../../../api/object.ts';
import { contentTypeOf } from '../../../engine/source/contentType.ts';
import { serverVersion } from '../../../kube/serverVersion.ts';
import type { ReleaseRun } from '../../run/run.ts';
import { fallbackVersion } from '../../../api/version.ts';
import { policyOf } from '../../../engine/objects/policy.ts';

/** Never rejects: a read that has failed is made again by its step, which reports the error. */
export async function readAhead({
  services,
  release,
  signal,
  changedMs = performance.now(),
}: ReleaseRun): Promise<void> {
  const { spec, status, metadata } = release;
  const isChanged = status?.observedGeneration !== metadata.generation;
  if (services.command === undefined || !isChanged) return;
  const reads: Promise<unknown>[] = [services.renders.heldBy(release)];
  // The crash check and the test of a rollback need the way back.
  const fallback = policyOf(release).rollsBack ? fallbackVersion(status) : undefined;
  if (fallback !== undefined) reads.push(services.renders.load(services.target, release, fallback.renderRef));
  if (spec.pin === undefined) {
    reads.push(services.sources.follow(storeKey(release), release, signal));
    if (contentTypeOf(spec) === 'helm')
      reads.push(
        services.target.discovery.recent(performance.now() - changedMs),
        serverVersion(services.transport),
      );
  }
  await Promise.allSettled(reads);
}
