import type { Fields } from './fields.ts';

const TARGET = ['group', 'version', 'kind', 'name', 'namespace', 'labelSelector', 'annotationSelector'];

/** The entries of `patches`, as `content.kustomize` has them. */
export function patchesIn(holder: Fields): object[] {
  return holder
    .list('patches')
    .map((one) => ({ patch: one.text('patch'), target: textsOf(one.at('target'), TARGET) }));
}

export function textsOf(fields: Fields, names: readonly string[]): Record<string, string | undefined> {
  return Object.fromEntries(names.map((name) => [name, fields.text(name)]));
}
