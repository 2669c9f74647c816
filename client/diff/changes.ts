// What a render is about to do to the cluster, object by object (docs/guides/apply.md, "Apply, roll back and delete").
import { keyString, type KubeObject, type ObjectKey } from '../../api/object.ts';
import { isOwnedBy, labelledOwner } from '../../api/ownership.ts';
import type { Release } from '../../api/release.ts';
import { partition, type TargetCluster } from '../../apply/cluster/cluster.ts';
import { type Existing, readApplied, readUnapplied } from '../../apply/preview/existing.ts';
import type { ObjectPreview } from '../../apply/preview/objectPreview.ts';
import { previewSync } from '../../apply/preview/preview.ts';
import { Inventory } from '../../apply/stored/inventory.ts';
import { planFor } from '../../engine/plan/chartPlan.ts';
import { mayBeFilled } from '../../engine/plan/deletion.ts';
import { type LostKey, lostKeys } from '../../engine/plan/lostKeys.ts';
import { objectsOfPlan, type Plan, type PlannedObject } from '../../engine/plan/plan.ts';
import { holderOf } from '../../engine/plan/takeover.ts';
import type { ReleaseRender } from '../../engine/render/releaseRender.ts';
import { ApiError } from '../../kube/transport/errors.ts';
import type { Secrecy } from '../compare/secrecy.ts';
import { type InventoryView, missingRight, rightText } from '../session/inventory.ts';

/** A Release with its next render, on the cluster that it is applied to. */
export interface Upcoming {
  target: TargetCluster;
  release: Release;
  render: ReleaseRender;
  plan: Plan;
  inventory: InventoryView;
  secrecy: Secrecy;
}

/** An object of the render that exists, or may exist, and that the Release has not applied. */
export interface Foreign {
  planned: PlannedObject;
  live: KubeObject | ApiError;
}

export interface ObjectChange {
  key: ObjectKey;
  /** `unknown`: it cannot be read. */
  action: 'create' | 'change' | 'take over' | 'prune' | 'leave' | 'unchanged' | 'unknown';
  remark?: string | undefined;
  /** A sync may delete it, now or later. */
  mayGo?: boolean;
  /** Set for a Secret or ConfigMap that no Release owns, and that loses values. */
  lost?: { live: KubeObject; keys: LostKey[] } | undefined;
}

/** The objects of the plan by whether the Release has applied them. */
function splitByInventory({ release, plan, inventory }: Upcoming): [PlannedObject[], PlannedObject[]] {
  const entries = 'unreadable' in inventory ? [] : inventory;
  const applied = new Set(entries.filter(({ uid }) => uid !== undefined).map(keyString));
  return partition(objectsOfPlan(planFor(plan, release)), ({ key }) => applied.has(keyString(key)));
}

/** @returns also the objects that have the labels of the Release, although its inventory lacks them */
export async function findForeign(upcoming: Upcoming): Promise<Foreign[]> {
  const [, unapplied] = splitByInventory(upcoming);
  const existing = await readUnapplied(upcoming.target, unapplied);
  return unapplied.flatMap((planned) => {
    const live = existing.get(keyString(planned.key));
    return live === undefined ? [] : [{ planned, live }];
  });
}

/**
 * Compares a render with the cluster, by the code of `release diff`. Only objects that exist and may change get a dry run.
 * @param foreign the result of findForeign
 * @throws the errors of KubeClient
 */
export async function findChanges(upcoming: Upcoming, foreign: readonly Foreign[]): Promise<ObjectChange[]> {
  const { target, release, render, plan, secrecy } = upcoming;
  const [applied] = splitByInventory(upcoming);
  const own = await readApplied(target, release, applied);
  const others: Existing = new Map(foreign.map(({ planned, live }) => [keyString(planned.key), live]));
  const inventory = 'unreadable' in upcoming.inventory ? undefined : new Inventory(upcoming.inventory);
  inventory?.keep(render.skipped);
  const previews = await previewSync({
    target,
    home: target.client,
    release,
    render,
    plan,
    inventory,
    isGoingBack: false,
    known: inventory?.uids() ?? new Set(),
    signal: new AbortController().signal,
    seen: (key) => {
      const live = own.get(keyString(key));
      if (live instanceof ApiError || others.has(keyString(key))) return undefined;
      return live ?? 'absent';
    },
  });
  return changesIn(previews, { release, secrecy }, { own, others });
}

/** @param existing the live objects that the Release has applied, and the others, as far as they have been read */
export function changesIn(
  previews: readonly ObjectPreview[],
  { release, secrecy }: Pick<Upcoming, 'release' | 'secrecy'>,
  { own = new Map(), others = new Map() }: { own?: Existing; others?: Existing } = {},
): ObjectChange[] {
  return previews.map((preview) => {
    const id = keyString(preview.key);
    const { remark, ...change } =
      preview.rendered === undefined
        ? asDeletion(preview)
        : asChange(preview, { release, own: own.get(id), other: others.get(id) });
    const isSecretName = preview.rendered !== undefined && secrecy.hasSecretName(id);
    return {
      ...change,
      key: isSecretName ? secrecy.sayKey(preview.key) : preview.key,
      remark: remark && secrecy.say(remark, [preview.rendered]),
    };
  });
}

type ChangeVerdict = Omit<ObjectChange, 'key'>;

interface Before {
  release: Release;
  own: KubeObject | ApiError | undefined;
  other: KubeObject | ApiError | undefined;
}

/** The controller reports what the API server rejects: it may have other rights, and a hook may make room. */
function asChange(
  { key, action, error, isLeftToOthers, before, after, restart }: ObjectPreview,
  { release, own, other }: Before,
): ChangeVerdict {
  const live = own ?? other;
  if (live instanceof ApiError) return { action: 'unknown', remark: whyUnread(live) };
  if (action === 'create') return { action };
  if (other !== undefined && live !== undefined && !isOwnedBy(live, release) && isLeftToOthers !== true) {
    const holder = holderOf(live);
    const keys =
      mayBeFilled(key) && labelledOwner(live) === '' && before && after ? lostKeys(before, after) : [];
    return {
      action: 'take over',
      remark: holder && `from ${holder}`,
      ...(keys.length > 0 && { lost: { live, keys } }),
    };
  }
  if (action === 'recreate') return { action: 'change', remark: 'it is deleted and created again' };
  if (restart !== undefined) return { action: 'change', remark: restart };
  if (action === 'unchanged') return { action };
  const right = missingRight(error?.cause);
  return { action: 'change', remark: right && `not tested, since you may not ${rightText(right)}` };
}

function asDeletion({ action, remarks: [remark], error, isForNow = false }: ObjectPreview): ChangeVerdict {
  // This is the Namespace of `createNamespace`.
  if (action === 'create') return { action };
  if (error?.cause instanceof ApiError)
    return { action: 'unknown', remark: whyUnread(error.cause), mayGo: true };
  if (action === 'leave' && !isForNow) return { action, remark };
  return { action: 'prune', remark, mayGo: true };
}

export function whyUnread(error: ApiError): string {
  const right = missingRight(error);
  return right === undefined ? error.serverMessage : `you may not ${rightText(right)}`;
}
