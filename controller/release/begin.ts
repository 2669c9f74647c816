import { describe } from '../../api/object.ts';
import type { SyncRequest } from '../../api/syncRequest.ts';
import { firstLines } from '../../api/text.ts';
import type { TargetCluster } from '../../apply/cluster.ts';
import { objectsOfPlan, type Plan } from '../../engine/plan/plan.ts';
import { timestamp } from '../../engine/status/conditions.ts';
import { waitingRequest, withRequestTaken } from '../../engine/status/syncRequests.ts';
import { Halt } from '../base/halt.ts';
import type { Clusters } from '../clusters/clusters.ts';
import type { ReleaseRun, StoredRelease } from '../run/run.ts';
import { releaseKey, type Services } from '../run/services.ts';
import { warnOfRequest } from './events.ts';
import { intervalMs } from './result.ts';

/** Maximum number of objects or fields that a message names. */
const NAMED = 10;

/** Accepts a pending sync request, and first stores that, so that no request is handled twice. */
export async function takeRequest(
  services: Services,
  stored: StoredRelease,
): Promise<SyncRequest | undefined> {
  const { release } = stored;
  const request = waitingRequest(release);
  if (request === undefined) return undefined;
  if ('invalid' in request) {
    warnOfRequest(services, release, request.invalid);
    return undefined;
  }
  await stored.write(withRequestTaken(release, request, timestamp(services.now())));
  return request;
}

/**
 * Connects to the cluster of the Release, and adds the finalizer.
 * @throws Halt `Suspended`, `ClusterUnavailable`
 */
export async function begin(run: ReleaseRun, clusters: Clusters): Promise<ReleaseRun> {
  const { services: home, release, stored, signal } = run;
  const { suspend, suspendReason, pin } = release.spec;
  const readsSource = suspend !== true && pin === undefined && !clusters.isPaused(release);
  if (!readsSource) home.remoteSources.forget(releaseKey(release));
  if (suspend === true) {
    const why = suspendReason === undefined ? '' : `: ${suspendReason}`;
    throw new Halt(`suspended by spec.suspend${why}`, { reason: 'Suspended', resume: 'change' });
  }
  if (clusters.isPaused(release))
    throw new Halt('its Cluster is paused by spec.paused', { reason: 'Suspended', resume: 'event' });
  const services = clusters.of(release);
  await services.rules.ready(release, signal);
  if (home.command === undefined) await stored.hold();
  // Nothing is stored before the finalizer, and its write has proved that the Release was read as it is.
  if (release.status === undefined && stored.release !== release && home.inventories.assumeNone(release))
    home.renders.assumeNone(release);
  services.observer.check(releaseKey(release), intervalMs(release));
  return { ...run, services, release: stored.release };
}

/**
 * A controller that is limited to one namespace sees nothing outside it: an object there would never be corrected, nor become healthy
 * (docs/operation/install.md, "In one namespace").
 * @throws Halt `AccessDenied` that names each object outside
 */
export function refuseOutside({ onlyNamespace }: TargetCluster, plan: Plan): void {
  if (onlyNamespace === undefined) return;
  const outside = objectsOfPlan(plan).filter(({ key }) => key.namespace !== onlyNamespace);
  if (outside.length === 0) return;
  const lines = outside.map(
    ({ key }) =>
      `${describe(key)}: it is ${key.namespace === '' ? 'cluster-scoped' : 'in another namespace'}`,
  );
  const why = `the controller is limited to namespace ${onlyNamespace} (--namespace); nothing was applied`;
  const message = [...firstLines(lines, NAMED), why].join('\n');
  throw new Halt(message, { reason: 'AccessDenied', stage: 'DryRun', resume: 'change' });
}
