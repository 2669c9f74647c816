import { PRUNE, UPDATE_POLICY } from '../../api/annotations.ts';
import { describe, keyOf } from '../../api/object.ts';
import type { SourceObject } from '../objects/kubeObject.ts';
import { annotate } from './markHook.ts';

/**
 * Translates the annotations and labels of Flux (docs/guides/from-flux.md, "Annotations"). Those of Convoy are kept. Modifies the objects.
 */
export function adoptFlux(sources: readonly SourceObject[], warnings: string[]): void {
  for (const { object, where } of sources) {
    const { annotations, labels } = object.metadata;
    const is = (name: string, value: string): boolean =>
      [annotations, labels].some(
        (map) => map?.[`kustomize.toolkit.fluxcd.io/${name}`]?.toLowerCase() === value,
      );
    // Leaving it out of the render would prune what was meant to be left alone.
    const isLeftAlone = is('ssa', 'ignore') || is('reconcile', 'disabled');
    if (isLeftAlone || is('prune', 'disabled')) annotate(object, { [PRUNE]: 'disabled' });
    if (isLeftAlone || is('ssa', 'ifnotpresent')) annotate(object, { [UPDATE_POLICY]: 'Once' });
    if (is('force', 'enabled')) annotate(object, { [UPDATE_POLICY]: 'Recreate' });
    if (isLeftAlone)
      warnings.push(
        `${where}: ${describe(keyOf(object))} is neither changed nor deleted, but unlike Flux, Convoy creates it if it is missing`,
      );
  }
}
