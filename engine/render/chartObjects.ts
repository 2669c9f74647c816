import {
  type ChartPhase,
  HOOK,
  PRUNE,
  SYNC_STRATEGY,
  SYNC_WAVE,
  UPDATE_POLICY,
} from '../../api/annotations.ts';
import { describe, isNamespace, keyOf, keyString, type KubeObject } from '../../api/object.ts';
import {
  deletePoliciesOf,
  helmPhasesOf,
  isInCrds,
  RESOURCE_POLICY,
  runsToEnd,
  weightOf,
} from '../objects/helmAnnotations.ts';
import { fieldsOf } from '../drift/definitions.ts';
import type { Occasion, SourceObject } from '../objects/kubeObject.ts';
import { isMap } from '../objects/value.ts';
import { isDefinition } from '../objects/types.ts';
import { annotate, markHook } from './markHook.ts';

const BEFORE = ['pre-install', 'pre-upgrade'];
const SYNC = [...BEFORE, 'post-install', 'post-upgrade'];
const DELETE = ['pre-delete', 'post-delete'];
const ROLLBACK = ['pre-rollback', 'post-rollback'];

/** The hooks of Helm that each phase runs. */
type Due = Partial<Record<ChartPhase, readonly string[]>>;

const AT_DELETION = { preDelete: ['pre-delete'], postDelete: ['post-delete'] };
const AT_ROLLBACK = { preRollback: ['pre-rollback'], postRollback: ['post-rollback'] };
const AT_SYNC: Readonly<Record<NonNullable<Occasion['hooks']>, Due>> = {
  Install: { preSync: ['pre-install'], postSync: ['post-install'] },
  Upgrade: { preSync: ['pre-upgrade'], postSync: ['post-upgrade'] },
  UpgradeAndPostInstall: { preSync: ['pre-upgrade'], postSync: ['post-install', 'post-upgrade'] },
  None: {},
};

/**
 * Translates the hooks and policies of Helm in the objects of a chart (docs/reference/content-helm.md, "Hooks"). Modifies the objects.
 * @param warnings receives a message for each object that is left out
 */
export function adoptCharts(sources: SourceObject[], warnings: string[]): SourceObject[] {
  const ofCharts = sources.filter(({ madeBy }) => madeBy === 'helm');
  if (ofCharts.length === 0) return sources;
  const others = sources.filter(({ madeBy }) => madeBy !== 'helm');
  const known = ofCharts.filter(({ object, where, occasion }) => {
    // What was rendered in an earlier format must give the same objects.
    const isCurrent = occasion?.format !== undefined;
    const { annotations = {} } = object.metadata;
    if (isCurrent && helmPhasesOf(object).length > 0)
      annotations['helm.sh/hook'] = annotations['helm.sh/hook']?.toLowerCase() ?? '';
    const phases = helmPhasesOf(object);
    if (object.metadata.annotations?.[RESOURCE_POLICY] === 'keep') annotate(object, { [PRUNE]: 'disabled' });
    const run = [...SYNC, ...DELETE, ...(isCurrent ? ROLLBACK : [])];
    if (phases.length === 0 || phases.some((phase) => run.includes(phase))) return true;
    // helm does not run tests at an install or upgrade either.
    if (phases.every((phase) => phase.startsWith('test'))) return false;
    warnings.push(
      `${where}: ${describe(keyOf(object))} is left out: Convoy has no hooks for ${phases.join(', ')}`,
    );
    return false;
  });
  const earlier = known.filter(({ occasion }) => occasion?.hooks === undefined);
  const current = known.filter(({ occasion }) => occasion?.hooks !== undefined);
  return [...others, ...asInFormat2(earlier), ...withoutSecondCopies(oneOfEach(current.filter(adopt)))];
}

/** The warning for the output of `helm template`, whose Job for the uninstall would run at the install. */
export function misplacedHooks(sources: readonly SourceObject[]): string[] {
  return sources.flatMap(({ object, where, madeBy }) => {
    const phases = madeBy !== 'helm' && runsToEnd(keyOf(object)) ? helmPhasesOf(object) : [];
    if (
      phases.some((phase) => SYNC.includes(phase)) ||
      !phases.some((phase) => [...DELETE, ...ROLLBACK].includes(phase))
    )
      return [];
    return `${where}: ${describe(keyOf(object))}: helm.sh/hook: ${phases.join(', ')} only counts in a chart, so it runs when it is applied: remove it, or set spec.content.compatibility: [ArgoCD]`;
  });
}

/** Several subcharts can have the same object in `crds/`. Of a CRD, the copy with the most fields stays. */
function oneOfEach(sources: readonly SourceObject[]): SourceObject[] {
  const inCrds = sources.filter(({ where }) => isInCrds(where));
  const copies = [...Map.groupBy(inCrds, ({ object }) => keyString(keyOf(object))).values()];
  const spare = new Set(
    copies.flatMap((all) =>
      all.toSorted((a, b) => fieldsOf(b.object).size - fieldsOf(a.object).size).slice(1),
    ),
  );
  return sources.filter((source) => !spare.has(source));
}

/** Some charts also have their CRDs among the templates, because Helm never updates those in `crds/`. */
function withoutSecondCopies(sources: readonly SourceObject[]): SourceObject[] {
  const templated = new Map(
    sources
      .filter(({ object, where }) => isDefinition(object) && !isInCrds(where))
      .map(({ object }) => [object.metadata.name, object]),
  );
  return sources.filter(({ object, where }) => {
    const copy = isDefinition(object) && isInCrds(where) ? templated.get(object.metadata.name) : undefined;
    if (copy !== undefined) annotate(copy, { [PRUNE]: 'disabled' });
    return copy === undefined;
  });
}

/** @returns whether the object is part of this install or upgrade */
function adopt({ object, where, occasion }: SourceObject): boolean {
  const phases = helmPhasesOf(object);
  const isSync = phases.some((phase) => SYNC.includes(phase));
  if (isInCrds(where) || (isSync && isForOthers(object))) annotate(object, { [PRUNE]: 'disabled' });
  else if (phases.length > 0)
    return markPhases(object, {
      ...AT_SYNC[occasion?.hooks ?? 'None'],
      ...AT_DELETION,
      ...(occasion?.format !== undefined && AT_ROLLBACK),
    });
  return true;
}

/** A type or a Namespace that stays is an ordinary object, since other objects need it. */
function isForOthers(object: KubeObject): boolean {
  return isDefinition(object) || (isNamespace(keyOf(object)) && isLastingHook(object));
}

/** @returns whether it runs in any phase */
function markPhases(object: KubeObject, due: Due): boolean {
  const named = helmPhasesOf(object);
  return markHook(object, { runsAt: (phase) => named.some((name) => due[phase]?.includes(name)) });
}

/**
 * Gives the objects that format 2 made of a chart, so that an upgrade of Convoy changes none. Jobs are lifecycle hooks. If other objects
 * come before the installation, all of them are the first waves.
 */
function asInFormat2(sources: readonly SourceObject[]): SourceObject[] {
  const isIn = (phases: readonly string[], { object }: SourceObject): boolean =>
    helmPhasesOf(object).some((phase) => phases.includes(phase));
  const kept = sources.filter((source) => helmPhasesOf(source.object).length === 0 || isIn(SYNC, source));
  const atDeletion = sources
    .filter((source) => source.occasion?.deleteHooks === true && isIn(DELETE, source))
    .map((source) => ({ ...source, object: { ...source.object, metadata: { ...source.object.metadata } } }))
    .filter(({ object }) => markPhases(object, AT_DELETION));
  const before = kept.filter((source) => isIn(BEFORE, source));
  const needsWaves = before.some(({ object }) => !isJob(object));
  if (needsWaves) makeWaves(kept, before);
  for (const source of kept) {
    const { object } = source;
    if (!isJob(object) || !isIn(SYNC, source) || (needsWaves && before.includes(source))) continue;
    annotate(object, {
      [HOOK]: before.includes(source) ? 'preSync' : 'postSync',
      [SYNC_WAVE]: String(weightOf(object)),
    });
  }
  return [...kept, ...atDeletion];
}

/** A wave for each weight, before all other waves. */
function makeWaves(all: readonly SourceObject[], before: readonly SourceObject[]): void {
  const others = all.filter((source) => !before.includes(source)).map(({ object }) => object);
  const first = Math.min(
    0,
    ...others.map(({ metadata }) => Number(metadata.annotations?.[SYNC_WAVE] ?? 0) || 0),
  );
  const weights = [...new Set(before.map(({ object }) => weightOf(object)))].sort((a, b) => a - b);
  for (const object of others.filter(({ kind }) => kind === 'CustomResourceDefinition'))
    annotate(object, { [SYNC_WAVE]: String(first - weights.length) });
  for (const { object } of before) {
    annotate(object, { [SYNC_WAVE]: String(first - weights.length + weights.indexOf(weightOf(object))) });
    if (isJob(object)) annotate(object, { [SYNC_STRATEGY]: 'waitForHealthy', [UPDATE_POLICY]: 'Recreate' });
  }
}

function isJob({ apiVersion, kind }: KubeObject): boolean {
  return kind === 'Job' && apiVersion.startsWith('batch/');
}

/** Whether Helm would never delete the object, such as a Secret that a chart only makes at its install. */
export function isLastingHook(live: KubeObject): boolean {
  return helmPhasesOf(live).length > 0 && !isJob(live) && !deletePoliciesOf(live).includes('hook-succeeded');
}

export function isSyncHookOfChart({ object, madeBy }: SourceObject): boolean {
  return madeBy === 'helm' && helmPhasesOf(object).some((phase) => SYNC.includes(phase.toLowerCase()));
}

/** For Helm, a List can be a hook as a whole. Modifies the document. */
export function passHookToItems(document: unknown): void {
  const { kind, metadata, items } = isMap(document) ? document : {};
  const annotations = isMap(metadata) ? metadata['annotations'] : undefined;
  if (!String(kind).endsWith('List') || !Array.isArray(items) || !isMap(annotations)) return;
  const ofHook = Object.entries(annotations).filter(([name]) => name.startsWith('helm.sh/hook'));
  for (const item of items.filter((one) => isMap(one) && isMap(one['metadata']) && ofHook.length > 0))
    annotate(item as KubeObject, Object.fromEntries(ofHook) as Record<string, string>);
}
