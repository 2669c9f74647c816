import { isNamespace, keyString } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import { objectsOfPlan } from '../../engine/plan/plan.ts';
import { asNeighbor } from '../../engine/prune/neighbors.ts';
import { hasSharedBefore, overlapOf } from '../../engine/prune/overlap.ts';
import { withoutObjects } from '../../engine/rollout/renders.ts';
import type { Halt } from '../base/halt.ts';
import type { CurrentRender, ReleaseRun } from '../run/run.ts';
import { withoutForeign } from '../release/applying/handOver.ts';
import { ownRemoval } from './asking/ownRemoval.ts';
import type { Findings } from '../release/outcome/found.ts';
import type { Rendered } from '../release/outcome/rendered.ts';
import { lastApplied, recordsOf } from '../release/rendering/render.ts';
import { workloadsOf } from '../release/health/probation.ts';
import { isCausedBy } from '../../engine/summary/reasons.ts';

// A Release that its parent or set has removed keeps running until its grace is over (docs/reference/deletion.md, "Removed Releases").

/** The removal itself causes these: the folder is gone, or other Releases have taken objects. */
export function mayBeOfRemoval(stop: Halt | undefined): boolean {
  return isCausedBy(stop?.reason, 'Source', 'Render', 'Owner');
}

/**
 * The last applied version in place of the source, without the objects that others have taken.
 * @returns undefined if the Release is not in its grace, or has no such version
 */
export async function lastIfRemoved(run: ReleaseRun): Promise<Rendered | undefined> {
  const { release, services } = run;
  if (release.status?.lastSuccessful === undefined || services.command !== undefined) return undefined;
  const link = await ownRemoval(run);
  const last = link && (await lastApplied(run, await recordsOf(run, undefined)));
  if (link === undefined || last === undefined) return undefined;
  run.redaction.hide(last.rendered.secrets);
  const { own: current } = await withoutForeign(run, stillListed(last));
  const { rendered, revision, plan } = current;
  const found = {
    removedBy: asNeighbor(link.parent, release).name,
    render: { renderRef: rendered.renderRef, revision },
    hasPods: workloadsOf(plan).length > 0,
    // Others must not wait until it has their revision.
    inputs: {},
  };
  return { run, current: { ...current, purpose: release.spec.pin === undefined ? 'Sync' : 'Pin' }, found };
}

/** An object that another Release has taken and deleted must not come back. */
function stillListed(last: CurrentRender): CurrentRender {
  const { plan, inventory, store } = last;
  if (store.isIncomplete) return last;
  const taken = objectsOfPlan(plan).filter(({ key }) => inventory.get(key) === undefined);
  return { ...last, plan: withoutObjects(plan, new Set(taken.map(({ key }) => keyString(key)))) };
}

/** What the status says about removed Releases that are in the way, and about Namespaces that were left. It costs no request. */
export function warningsOf(
  { services, release, stored }: ReleaseRun,
  current: CurrentRender | undefined,
): Findings<'overlaps' | 'leftNamespaces'> {
  const { heirs, wantedObjects } = services;
  const grace = heirs.overlaps.graceOf(release);
  const removed = grace &&
    current && { release, grace, manifests: objectsOfPlan(current.plan).map(({ object }) => object) };
  const check =
    removed &&
    ((other: Release, sharers: Set<string | undefined>) => {
      const rendered = wantedObjects.get(other)?.wantedObjects;
      if (rendered !== undefined && hasSharedBefore(removed, other, rendered))
        sharers.add(other.metadata.uid);
      return overlapOf(removed, other, sharers.has(other.metadata.uid) ? undefined : rendered);
    });
  const hasReturned = (name: string): boolean =>
    current !== undefined &&
    objectsOfPlan(current.plan).some(({ key }) => isNamespace(key) && key.name === name);
  return {
    overlaps: heirs.overlaps.of(release, check),
    leftNamespaces: stored.release.status?.leftNamespaces?.filter(({ name }) => !hasReturned(name)) ?? [],
  };
}
