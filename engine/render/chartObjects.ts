import { HOOK, PRUNE, SYNC_STRATEGY, SYNC_WAVE, UPDATE_POLICY } from '../../api/annotations.ts';
import { describe, keyOf, type KubeObject } from '../../api/object.ts';
import type { SourceObject } from '../objects/kubeObject.ts';
import { isMap } from '../objects/value.ts';

const HELM_HOOK = 'helm.sh/hook';
const HELM_WEIGHT = 'helm.sh/hook-weight';
const HELM_POLICY = 'helm.sh/resource-policy';

const BEFORE = ['pre-install', 'pre-upgrade'];
const AFTER = ['post-install', 'post-upgrade'];
const DUE = {
  Install: ['pre-install', 'post-install'],
  Upgrade: ['pre-upgrade', 'post-upgrade'],
  None: [] as string[],
};
/** On the pods of a Job in the first waves, so that it runs again at each upgrade. */
const REVISION = 'chart.convoy.kumodo.io/revision';

/**
 * Translates the hooks and policies of Helm in the objects of a chart (docs/content-helm.md, "Hooks"). Jobs become lifecycle hooks. If
 * other objects come before the installation, such as the ServiceAccount of such a Job, all of them become the first waves, because a
 * lifecycle hook runs before any object is applied. Modifies the objects.
 * @param warnings receives a message for each object that is left out
 */
export function adoptCharts(sources: SourceObject[], warnings: string[]): SourceObject[] {
  const ofCharts = sources.filter(({ madeBy }) => madeBy === 'helm');
  if (ofCharts.length === 0) return sources;
  const others = sources.filter(({ madeBy }) => madeBy !== 'helm');
  return [...others, ...adopt(ofCharts, warnings)];
}

function adopt(sources: readonly SourceObject[], warnings: string[]): SourceObject[] {
  const kept = sources.filter((source) => {
    const phases = phasesOf(source.object);
    if (phases.length === 0) return true;
    if (phases.some(isSync)) return duePhases(source).length > 0;
    warnings.push(
      `${source.where}: ${describe(keyOf(source.object))} is left out: Convoy has no hooks for ${phases.join(', ')}`,
    );
    return false;
  });
  const before = kept.filter((source) => duePhases(source).some((phase) => BEFORE.includes(phase)));
  const needsWaves = before.some(({ object }) => !isJob(object));
  if (needsWaves) makeWaves(kept, before);
  for (const source of kept) {
    const { object } = source;
    if (annotation(object, HELM_POLICY) === 'keep') annotate(object, { [PRUNE]: 'disabled' });
    if (!isJob(object) || phasesOf(object).length === 0 || (needsWaves && before.includes(source))) continue;
    annotate(object, {
      [HOOK]: before.includes(source) ? 'preSync' : 'postSync',
      [SYNC_WAVE]: String(weightOf(object)),
    });
  }
  return kept;
}

/** The phases of a hook that belong to this install or upgrade. */
function duePhases({ object, occasion }: SourceObject): string[] {
  const hooks = occasion?.hooks;
  return phasesOf(object).filter((phase) =>
    hooks === undefined ? isSync(phase) : DUE[hooks].includes(phase),
  );
}

function isSync(phase: string): boolean {
  return BEFORE.includes(phase) || AFTER.includes(phase);
}

/** A wave for each weight, before all other waves. */
function makeWaves(all: readonly SourceObject[], before: readonly SourceObject[]): void {
  const others = all.filter((source) => !before.includes(source));
  const first = Math.min(0, ...others.map(({ object }) => Number(annotation(object, SYNC_WAVE) ?? 0) || 0));
  const isType = ({ object }: SourceObject): boolean => object.kind === 'CustomResourceDefinition';
  const weights = [...new Set(before.map(({ object }) => weightOf(object)))].sort((a, b) => a - b);
  for (const { object } of others.filter(isType))
    annotate(object, { [SYNC_WAVE]: String(first - weights.length) });
  // The running application stays as it is until the Jobs, such as a migration, are complete.
  if (before.some(({ object, occasion }) => isJob(object) && occasion?.hooks === 'Upgrade'))
    for (const { object } of all.filter((source) => !isType(source)))
      annotate(object, { [SYNC_STRATEGY]: 'waitForHealthy' });
  for (const { object, occasion } of before) {
    annotate(object, { [SYNC_WAVE]: String(first - weights.length + weights.indexOf(weightOf(object))) });
    if (!isJob(object)) continue;
    annotate(object, { [SYNC_STRATEGY]: 'waitForHealthy', [UPDATE_POLICY]: 'Recreate' });
    if (occasion?.hooks === 'Upgrade') markPods(object, occasion.revision);
  }
}

function markPods({ spec }: KubeObject, revision: number): void {
  const template = isMap(spec) ? spec['template'] : undefined;
  if (!isMap(template)) return;
  const metadata = isMap(template['metadata']) ? template['metadata'] : {};
  const annotations = isMap(metadata['annotations']) ? metadata['annotations'] : {};
  template['metadata'] = { ...metadata, annotations: { ...annotations, [REVISION]: String(revision) } };
}

function phasesOf(object: KubeObject): string[] {
  const phases = (annotation(object, HELM_HOOK) ?? '').split(',').map((phase) => phase.trim());
  return phases.filter((phase) => phase !== '' && phase !== 'crd-install');
}

function weightOf(object: KubeObject): number {
  return Math.trunc(Number(annotation(object, HELM_WEIGHT) ?? 0)) || 0;
}

function isJob({ apiVersion, kind }: KubeObject): boolean {
  return kind === 'Job' && apiVersion.startsWith('batch/');
}

function annotation({ metadata }: KubeObject, name: string): string | undefined {
  return metadata.annotations?.[name];
}

/** Annotations that the chart sets itself are kept. */
function annotate({ metadata }: KubeObject, annotations: Record<string, string>): void {
  metadata.annotations = { ...annotations, ...metadata.annotations };
}

/** Whether Helm would never delete the object, such as a Secret that a chart only makes at its install. */
export function isLastingHook(live: KubeObject): boolean {
  const policy = annotation(live, 'helm.sh/hook-delete-policy') ?? '';
  return phasesOf(live).length > 0 && !isJob(live) && !policy.includes('hook-succeeded');
}
