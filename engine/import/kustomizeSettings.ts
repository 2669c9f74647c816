import { defined } from '../objects/value.ts';
import type { ObjectMeta } from '../../api/object.ts';
import type { Fields } from './fields.ts';

const TARGET = ['group', 'version', 'kind', 'name', 'namespace', 'labelSelector', 'annotationSelector'];

/** The entries of `patches`, as `content.kustomize` has them. */
export function patchesIn(holder: Fields): object[] {
  return holder.list('patches').map((one) => {
    one.note(
      'edit',
      ['path', 'options'],
      'a patch of a Release has only a text and a target: move it into the kustomization',
    );
    return { patch: one.text('patch'), target: targetIn(one) };
  });
}

/** Also those in the fields of Flux's earlier API versions, in the order of kustomize. */
export function fluxPatchesIn(holder: Fields): object[] {
  return [
    ...[holder.take('patchesStrategicMerge') ?? []].flat().map((patch) => ({ patch: JSON.stringify(patch) })),
    ...patchesIn(holder),
    ...holder
      .list('patchesJson6902')
      .map((one) => ({ patch: JSON.stringify(one.take('patch')), target: targetIn(one) })),
  ];
}

function targetIn(holder: Fields): object {
  return textsOf(holder.at('target'), TARGET);
}

export function textsOf(fields: Fields, names: readonly string[]): Record<string, string | undefined> {
  return Object.fromEntries(names.map((name) => [name, fields.text(name)]));
}

export function marksIn(holder: Fields): Pick<ObjectMeta, 'labels' | 'annotations'> {
  return defined({ labels: holder.textMap('labels'), annotations: holder.textMap('annotations') });
}
