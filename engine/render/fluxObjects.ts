import { PRUNE, UPDATE_POLICY } from '../../api/annotations.ts';
import { describe, keyOf } from '../../api/object.ts';
import type { SourceObject } from '../objects/kubeObject.ts';
import { annotate } from './chartObjects.ts';

/**
 * Translates the annotations and labels of Flux (docs/from-flux.md, "Annotations"). Those of Convoy are kept. Modifies the objects.
 * @returns those that are not left out
 */
export function adoptFlux(sources: readonly SourceObject[], warnings: string[]): SourceObject[] {
  return sources.filter(({ object, where }) => {
    const { annotations, labels } = object.metadata;
    const is = (name: string, value: string): boolean =>
      [annotations, labels].some(
        (map) => map?.[`kustomize.toolkit.fluxcd.io/${name}`]?.toLowerCase() === value,
      );
    if (is('prune', 'disabled')) annotate(object, { [PRUNE]: 'disabled' });
    if (is('ssa', 'ifnotpresent')) annotate(object, { [UPDATE_POLICY]: 'Once' });
    if (is('force', 'enabled')) annotate(object, { [UPDATE_POLICY]: 'Recreate' });
    if (!is('ssa', 'ignore') && !is('reconcile', 'disabled')) return true;
    warnings.push(`${where}: ${describe(keyOf(object))} is left out: Flux does not apply it either`);
    return false;
  });
}
