import type { ReadyReason } from '../../api/conditions.ts';
import { keyString, storeKey } from '../../api/object.ts';
import { Lineage } from '../../apply/live/lineage.ts';
import { objectsOfPlan } from '../../engine/plan/plan.ts';
import { graceMsOf } from '../../engine/prune/grace.ts';
import { asNeighbor } from '../../engine/prune/neighbors.ts';
import { type Link, removalsIn } from '../../engine/prune/removal.ts';
import { withoutObjects } from '../../engine/rollout/renders.ts';
import type { Halt } from '../base/halt.ts';
import type { CurrentRender, ReleaseRun } from '../run/run.ts';
import { withoutForeign } from './applying/handOver.ts';
import { prunes } from './applying/prune.ts';
import { Reader } from './asking/reader.ts';
import type { Rendered } from './renderRelease.ts';
import { lastApplied, recordsOf } from './rendering/render.ts';
import { workloadsOf } from './health/probation.ts';

// A Release that its parent or set has removed keeps running until its grace is over (docs/reference/deletion.md, "Removed Releases").

/** The removal itself causes these: the folder is gone, or other Releases have taken objects. */
const OF_REMOVAL: ReadonlySet<string | undefined> = new Set<ReadyReason>([
  'SourceFailed',
  'RenderFailed',
  'OwnershipConflict',
]);

export function mayBeOfRemoval(stop: Halt | undefined): boolean {
  return OF_REMOVAL.has(stop?.reason);
}

/**
 * The last applied version in place of the source, without the objects that others have taken.
 * @returns undefined if the Release is not in its grace, or has no such version
 */
export async function lastIfRemoved(run: ReleaseRun): Promise<Rendered | undefined> {
  const { release, services } = run;
  if (release.status?.lastSuccessful === undefined || services.command !== undefined) return undefined;
  const link = await removalOf(run);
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

/** The parent or set that waits for the grace of the Release. A parent may not have got to its prune yet, so its source counts too. */
async function removalOf(run: ReleaseRun): Promise<Link | undefined> {
  const { services, release } = run;
  const line = await new Lineage(services.home.client).lineOf(release);
  const recorded = removalsIn(line).find(({ isInGrace }) => isInGrace === true);
  const releases = [release, ...line.flatMap(({ parent }) => (parent.kind === 'Release' ? parent : []))];
  if (recorded !== undefined || graceMsOf(release, Math.max(...releases.map((one) => graceMsOf(one)))) === 0)
    return recorded;
  const reader = new Reader(run);
  const bySource = async ({ parent, child, ...link }: Link): Promise<Link> => {
    const wishes =
      parent.kind === 'Release' && prunes(parent)
        ? await reader.wishesOf(parent).catch(reader.unlessSilent)
        : undefined;
    const isListed = wishes?.children.some(
      (one) => one.kind === 'Release' && storeKey(one) === storeKey(child),
    );
    return { ...link, parent, child, hasLeft: isListed === false };
  };
  try {
    return removalsIn(await Promise.all(line.map(bySource)))[0];
  } finally {
    reader.end();
  }
}
