// From format 2 to 3, and the objects that format 2 has made of a chart.
import { HOOK, SYNC_STRATEGY, SYNC_WAVE, UPDATE_POLICY } from '../../api/annotations.ts';
import { helmPhasesOf, weightOf } from '../objects/helmAnnotations.ts';
import { AT_DELETION, BEFORE, DELETE, isJob, markPhases, SYNC } from '../objects/helmPhases.ts';
import type { SourceObject } from '../objects/kubeObject.ts';
import { annotate } from '../objects/markHook.ts';
import { contentTypeOf } from '../source/contentType.ts';
import type { Step } from './step.ts';

/** Format 2 has not recorded the input of a chart, so the first one that is seen counts as it. */
export const ANY_INPUT = `sha256:${'0'.repeat(64)}`;

export const FROM_2: Step = {
  release: ({ spec, status }) => {
    const { renderRef } = status.lastSuccessful ?? status.lastAttempted ?? {};
    if (status.chart !== undefined || renderRef === undefined || contentTypeOf(spec) !== 'helm')
      return status;
    return { ...status, chart: { revision: 1, renders: [{ input: ANY_INPUT, revision: 1, renderRef }] } };
  },
  rollout: ({ spec, status }) => {
    if (status.canary !== undefined || spec.completedBefore) return status;
    const wave = spec.waves.find(({ members }) => members > 0)?.number ?? 0;
    return { ...status, canary: { wave, ...((status.wave ?? 0) > wave && { provenBy: `wave ${wave}` }) } };
  },
};

/**
 * Gives the objects that format 2 made of a chart, so that an upgrade of Convoy changes none. Jobs are lifecycle hooks. If other objects
 * come before the installation, all of them are the first waves.
 */
export function asInFormat2(sources: readonly SourceObject[]): SourceObject[] {
  const isIn = (phases: readonly string[], { object }: SourceObject): boolean =>
    helmPhasesOf(object).some((phase) => phases.includes(phase));
  const kept = sources.filter((source) => helmPhasesOf(source.object).length === 0 || isIn(SYNC, source));
  const atDeletion = sources
    .filter((source) => source.helmAction?.deleteHooks === true && isIn(DELETE, source))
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
