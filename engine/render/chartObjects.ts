import {
  CHART_HOOK,
  CHART_PHASES,
  type ChartPhase,
  HOOK,
  PRUNE,
  SYNC_STRATEGY,
  SYNC_WAVE,
  UPDATE_POLICY,
} from '../../api/annotations.ts';
import { describe, isNamespace, keyOf, type KubeObject } from '../../api/object.ts';
import { deletePoliciesOf, helmPhasesOf, isKeptByHelm, weightOf } from '../objects/helmAnnotations.ts';
import type { SourceObject } from '../objects/kubeObject.ts';
import { isDefinition } from '../objects/types.ts';

const BEFORE = ['pre-install', 'pre-upgrade'];
const SYNC = [...BEFORE, 'post-install', 'post-upgrade'];
const DELETE = ['pre-delete', 'post-delete'];

const AT_DELETION = { preDelete: 'pre-delete', postDelete: 'post-delete' };
/** The hooks of Helm that each phase runs. */
const DUE: Readonly<Record<'Install' | 'Upgrade' | 'None', Partial<Record<ChartPhase, string>>>> = {
  Install: { preSync: 'pre-install', postSync: 'post-install', ...AT_DELETION },
  Upgrade: { preSync: 'pre-upgrade', postSync: 'post-upgrade', ...AT_DELETION },
  None: AT_DELETION,
};

const IN_CRDS = /^(?:[^/]+\/)?(?:charts\/[^/]+\/)*crds\//;

/**
 * Translates the hooks and policies of Helm in the objects of a chart (docs/content-helm.md, "Hooks"). Modifies the objects.
 * @param warnings receives a message for each object that is left out
 */
export function adoptCharts(sources: SourceObject[], warnings: string[]): SourceObject[] {
  const ofCharts = sources.filter(({ madeBy }) => madeBy === 'helm');
  if (ofCharts.length === 0) return sources;
  const others = sources.filter(({ madeBy }) => madeBy !== 'helm');
  const known = ofCharts.filter(({ object, where }) => {
    const phases = helmPhasesOf(object);
    if (isKeptByHelm(object)) annotate(object, { [PRUNE]: 'disabled' });
    if (phases.length === 0 || phases.some((phase) => [...SYNC, ...DELETE].includes(phase))) return true;
    warnings.push(
      `${where}: ${describe(keyOf(object))} is left out: Convoy has no hooks for ${phases.join(', ')}`,
    );
    return false;
  });
  const earlier = known.filter(({ occasion }) => occasion?.hooks === undefined);
  const current = known.filter(({ occasion }) => occasion?.hooks !== undefined);
  return [...others, ...asInFormat2(earlier), ...withoutSecondCopies(current.filter(adopt))];
}

/** Some charts also have their CRDs among the templates, because Helm never updates those in `crds/`. */
function withoutSecondCopies(sources: readonly SourceObject[]): SourceObject[] {
  const templated = new Map(
    sources
      .filter(({ object, where }) => isDefinition(object) && !IN_CRDS.test(where))
      .map(({ object }) => [object.metadata.name, object]),
  );
  return sources.filter(({ object, where }) => {
    const copy =
      isDefinition(object) && IN_CRDS.test(where) ? templated.get(object.metadata.name) : undefined;
    if (copy !== undefined) annotate(copy, { [PRUNE]: 'disabled' });
    return copy === undefined;
  });
}

/** @returns whether the object is part of this install or upgrade */
function adopt({ object, where, occasion }: SourceObject): boolean {
  const phases = helmPhasesOf(object);
  const isSync = phases.some((phase) => SYNC.includes(phase));
  if (IN_CRDS.test(where) || (isSync && isForOthers(object))) annotate(object, { [PRUNE]: 'disabled' });
  else if (phases.length > 0) return markPhases(object, DUE[occasion?.hooks ?? 'None']);
  return true;
}

/** A type or a Namespace that stays is an ordinary object, since other objects need it. */
function isForOthers(object: KubeObject): boolean {
  return isDefinition(object) || (isNamespace(keyOf(object)) && isLastingHook(object));
}

/** @returns whether it runs in any phase */
function markPhases(object: KubeObject, due: Partial<Record<ChartPhase, string>>): boolean {
  if (object.metadata.annotations?.[HOOK] !== undefined) return true;
  const named = helmPhasesOf(object);
  const phases = CHART_PHASES.filter((phase) => named.includes(due[phase] ?? ''));
  annotate(object, { [CHART_HOOK]: phases.join(',') });
  return phases.length > 0;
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

/** Annotations that the object has already are kept. */
export function annotate({ metadata }: KubeObject, annotations: Record<string, string>): void {
  metadata.annotations = { ...annotations, ...metadata.annotations };
}

/** Whether Helm would never delete the object, such as a Secret that a chart only makes at its install. */
export function isLastingHook(live: KubeObject): boolean {
  return helmPhasesOf(live).length > 0 && !isJob(live) && !deletePoliciesOf(live).includes('hook-succeeded');
}
