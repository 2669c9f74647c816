import { keyOf, keyString } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import { appliedVersion } from '../../api/version.ts';
import { hooksOf } from '../../engine/hooks/hook.ts';
import { Inventory } from '../../apply/stored/inventory.ts';
import type { ObjectPreview } from '../../apply/preview/objectPreview.ts';
import { previewSync } from '../../apply/preview/preview.ts';
import { compareKeys } from '../../engine/objects/canonical.ts';
import { invalidText } from '../../engine/plan/annotations.ts';
import { mayInstallTypes } from '../../engine/plan/installers.ts';
import type { ReleaseRender } from '../../engine/render/releaseRender.ts';
import { objectsOfPlan, type Plan } from '../../engine/plan/plan.ts';
import { Discovery } from '../../kube/discovery/discovery.ts';
import { Secrecy } from '../compare/secrecy.ts';
import { type RenderBasis, renderRelease } from '../render/renderRelease.ts';
import { restoreRelease } from '../render/restoreRelease.ts';
import { missingRight, readInventory, rightText } from '../session/inventory.ts';
import type { Session } from '../session/session.ts';
import { withTarget, asTarget } from '../session/target.ts';
import type { DiffInput } from './input.ts';
import type { DiffReport, ObjectDiff } from './report.ts';
import { knownValuesOf } from '../pods/hiding.ts';
import { checkedPlan } from '../render/checkedPlan.ts';
import type { Upcoming } from './changes.ts';

/** Called with the number of objects that were tested, and that of all. */
export type OnProgress = (tested: number, all: number) => void;

export interface Sessions {
  /** The cluster that the Release is on. */
  session: Session;
  /** The cluster that its objects are on. */
  target: Session;
  /** Of `session`, if the caller has begun to read it. */
  home?: Discovery | undefined;
}

/**
 * Finds out what a sync would change now. Nothing is changed, and the report contains no value of a Secret.
 * @throws CliProblem if a sync would end before its dry run; the errors of KubeClient
 */
export async function diffRelease(
  session: Session,
  input: DiffInput,
  onProgress: OnProgress = () => undefined,
  home?: Discovery,
): Promise<DiffReport> {
  return reportOf(
    await withTarget(session, input.release, (target) =>
      previewRelease({ session, target, home }, input, onProgress),
    ),
  );
}

/** The preview without values of Secrets. */
export function reportOf({ release, previews, secrecy, hooks, notes, gaps }: ReleasePreview): DiffReport {
  const { name, namespace = '' } = release.metadata;
  return {
    release: { namespace, name },
    objects: previews.map((preview) => asDiff(preview, secrecy)).sort(byWave),
    hooks,
    notes,
    gaps,
    missing: previews.flatMap(({ error }) => missingRight(error?.cause) ?? []),
  };
}

/** The previews have the values of Secrets. */
export interface ReleasePreview extends Upcoming, Pick<DiffReport, 'notes' | 'gaps'> {
  previews: ObjectPreview[];
  hooks: string[];
  /** Undefined for a stored render. */
  basis: RenderBasis | undefined;
}

/** @throws like diffRelease */
export async function previewRelease(
  { session, target, home }: Sessions,
  { release, local, stored, notes, isAlone = false, asksAboutLosses = false }: DiffInput,
  onProgress: OnProgress,
): Promise<ReleasePreview> {
  const discovery = (target === session ? home : undefined) ?? new Discovery(target.transport);
  const [live, entries, applied] = await Promise.all([
    stored === undefined
      ? renderRelease({ session, target, discovery }, release, local)
      : restoreRelease({ session, target, discovery }, release, stored),
    readInventory(session, release),
    knownValuesOf(session.client, release),
  ]);
  const { render } = live;
  const secrecy = new Secrecy({ ...live, ...applied, listed: [...live.listed, ...applied.listed] });
  const plan = checkedPlan(release, render.objects, secrecy);

  const inventory = 'unreadable' in entries ? undefined : new Inventory(entries);
  inventory?.keep(render.skipped);
  const all = objectsOfPlan(plan).length;
  let tested = 0;
  const cluster = asTarget(target, session, discovery);
  const previews = await previewSync({
    target: cluster,
    home: session.client,
    release,
    render,
    plan,
    inventory,
    isGoingBack: stored !== undefined,
    guardsValues: !asksAboutLosses,
    known: inventory?.uids() ?? new Set(),
    signal: new AbortController().signal,
    onTested: () => onProgress(++tested, all),
  });
  const warnings = [...render.warnings, ...plan.invalid.map(invalidText)];
  return {
    previews,
    basis: live.basis,
    target: cluster,
    release,
    render,
    plan,
    inventory: entries,
    secrecy,
    hooks:
      stored === undefined ? dueHooks(release, render, plan, previews).map((name) => secrecy.say(name)) : [],
    notes: [...notes, ...(live.notes ?? []), ...warnings.map((warning) => secrecy.say(warning))],
    gaps: [
      ...('unreadable' in entries
        ? [`what would be deleted is not known: the inventory cannot be read: ${entries.unreadable}`]
        : []),
      ...(isAlone ? missingKinds(render, plan) : []),
    ],
  };
}

/** The kinds for which a sync would wait in vain. */
function missingKinds({ objects, unknown }: ReleaseRender, plan: Plan): string[] {
  if (unknown.size === 0 || mayInstallTypes(objects.filter((one) => !unknown.has(keyString(keyOf(one))))))
    return [];
  const missing = objectsOfPlan(plan).filter(({ key }) => unknown.has(keyString(key)));
  return [...new Set(missing.map(({ object }) => `${object.kind} in ${object.apiVersion}`))].map(
    (kind) =>
      `the cluster has no kind ${kind}, and nothing in the source installs it: install its CRD first, or remove the object`,
  );
}

/** A hook may be all that a commit changes. A takeover that changes no object is no difference. */
function dueHooks(
  release: Release,
  { renderRef }: { renderRef: string },
  plan: Plan,
  previews: readonly ObjectPreview[],
): string[] {
  const applied = appliedVersion(release.status)?.renderRef;
  if (
    applied === undefined
      ? previews.length > 0 && previews.every(({ action }) => action === 'unchanged')
      : applied === renderRef
  )
    return [];
  const due = hooksOf(release, plan).filter(({ phase }) => phase === 'preSync' || phase === 'postSync');
  return [...new Set(due.map(({ name }) => name))];
}

/** A preview without values of Secrets. If you lack a right, it is not known what a sync would do. */
function asDiff(preview: ObjectPreview, secrecy: Secrecy): ObjectDiff {
  const { wave, rendered, before, after } = preview;
  const id = keyString(preview.key);
  const right = missingRight(preview.error?.cause);
  const action = right === undefined ? preview.action : 'unknown';
  const remarks = right === undefined ? preview.remarks : [`you may not ${rightText(right)}`];
  const isSecretName = rendered !== undefined && secrecy.hasSecretName(id);
  const pair =
    rendered === undefined
      ? { before: undefined, after: undefined }
      : secrecy.mask(id, { before, after }, rendered);
  return {
    key: isSecretName ? secrecy.sayKey(preview.key) : preview.key,
    wave,
    action,
    remarks: remarks.map((remark) => secrecy.say(remark, [rendered, before, after])),
    ...pair,
  };
}

function byWave(a: ObjectDiff, b: ObjectDiff): number {
  return a.wave - b.wave || compareKeys(a.key, b.key);
}
