import { SYNC_STRATEGY, SYNC_TIMEOUT, SYNC_WAVE } from '../../api/annotations.ts';
import type { KubeObject } from '../../api/object.ts';
import type { Mutation } from '../../api/release.ts';
import type { Change } from './change.ts';
import { targets } from './target.ts';

/** Sets annotations and keeps all others. */
export const setAnnotations: Change = (object, { annotations = {} }, writer) => {
  object.metadata.annotations = { ...object.metadata.annotations, ...writer.write(annotations) };
  return object;
};

/** Sets labels and keeps all others. */
export const setLabels: Change = (object, { labels = {} }, writer) => {
  object.metadata.labels = { ...object.metadata.labels, ...writer.write(labels) };
  return object;
};

/**
 * Returns the annotations that syncWave mutations add to an object; used by the renderer and by the admission
 * webhook. The mutations are applied in order, so targets can match annotations of earlier ones. Without a timeout,
 * an existing sync-timeout remains (docs/reference/content.md, "Mutations").
 * @returns empty if no mutation targets the object
 */
export function syncWaveAnnotations(
  object: KubeObject,
  mutations: readonly Mutation[],
): Record<string, string> {
  const written: Record<string, string> = {};
  for (const { target, waveStrategy } of mutations) {
    if (waveStrategy === undefined || !targets(target, withAnnotations(object, written))) continue;
    written[SYNC_WAVE] = String(waveStrategy.wave);
    written[SYNC_STRATEGY] = waveStrategy.strategy;
    if (waveStrategy.timeout !== undefined) written[SYNC_TIMEOUT] = waveStrategy.timeout;
  }
  return written;
}

function withAnnotations(object: KubeObject, written: Readonly<Record<string, string>>): KubeObject {
  const annotations = { ...object.metadata.annotations, ...written };
  return { ...object, metadata: { ...object.metadata, annotations } };
}

/** Adds the annotations of one syncWave mutation. */
export const setSyncWave: Change = (object, mutation, writer) => {
  const written = writer.write(syncWaveAnnotations(object, [mutation]));
  return withAnnotations(object, written);
};
