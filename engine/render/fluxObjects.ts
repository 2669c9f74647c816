import { PRUNE, UPDATE_POLICY } from '../../api/annotations.ts';
import { describe, keyOf, type KubeObject } from '../../api/object.ts';
import { firstLines } from '../../api/text.ts';
import { isKeptByHelm } from '../objects/helmAnnotations.ts';
import type { SourceObject } from '../objects/kubeObject.ts';
import { fluxSays, isKeptByFlux, isKeptByKapp, isLeftAloneByFlux } from '../objects/otherAnnotations.ts';
import { annotate } from './markHook.ts';

/** The warning for objects that Flux or kapp would not delete, and Convoy would. */
export function ignoredKeepMarks(objects: readonly KubeObject[]): string[] {
  const marked = objects.filter(
    (one) =>
      (isKeptByFlux(one) || isKeptByKapp(one)) &&
      one.metadata.annotations?.[PRUNE] === undefined &&
      !isKeptByHelm(one),
  );
  if (marked.length === 0) return [];
  const names = firstLines(marked, 3, (object) => describe(keyOf(object))).join(', ');
  const flux = marked.some(isKeptByFlux) ? ', or set spec.content.compatibility: [Flux]' : '';
  return [
    `${names}: the marks of Flux and kapp (kustomize.toolkit.fluxcd.io/…, kapp.k14s.io/…) do not prevent a deletion: annotate it ${PRUNE}: disabled${flux}`,
  ];
}

/**
 * Translates the annotations and labels of Flux (docs/guides/from-flux.md, "Annotations"). Those of Convoy are kept. Modifies the objects.
 */
export function adoptFlux(sources: readonly SourceObject[], warnings: string[]): void {
  for (const { object, where } of sources) {
    // Leaving it out of the render would prune what was meant to be left alone.
    const isLeftAlone = isLeftAloneByFlux(object);
    if (isKeptByFlux(object)) annotate(object, { [PRUNE]: 'disabled' });
    if (isLeftAlone || fluxSays(object, 'ssa', 'ifnotpresent')) annotate(object, { [UPDATE_POLICY]: 'Once' });
    if (fluxSays(object, 'force', 'enabled')) annotate(object, { [UPDATE_POLICY]: 'Recreate' });
    if (isLeftAlone)
      warnings.push(
        `${where}: ${describe(keyOf(object))} is neither changed nor deleted, but unlike Flux, Convoy creates it if it is missing`,
      );
  }
}
