import { posix } from 'node:path';
import type { Content } from '../../api/release.ts';
import { RENDER_LIMITS } from '../objects/limits.ts';
import { textAt } from '../objects/pointer.ts';
import { isMap } from '../objects/value.ts';
import { parseYaml } from '../yaml/yaml.ts';
import { keepsItsText } from './variables.ts';

/** The content of a `kustomization.yaml`. */
export type Kustomization = Record<string, unknown>;

export const KUSTOMIZATION_NAMES = ['kustomization.yaml', 'kustomization.yml', 'Kustomization'] as const;

export function isKustomizationFile(path: string): boolean {
  return (KUSTOMIZATION_NAMES as readonly string[]).includes(posix.basename(path));
}

/** As in kustomize, the last of two equal keys counts. @throws RenderError */
export function parseKustomization(text: string, where: string): Kustomization {
  const value = parseYaml(text, where, { ...RENDER_LIMITS, isLenient: true })[0]?.value;
  return isMap(value) ? value : {};
}

/** Lists whose entries configure plugins, which name further files. */
export const PLUGIN_LISTS: ReadonlySet<string> = new Set(['generators', 'transformers', 'validators']);

/** Fields of the built-in plugins that name files. */
export const PLUGIN_FILES = /^(?:paths?|files|envs?|targetfilepath)$/;

/** All other fields name only files. */
export const FOLDER_LISTS: ReadonlySet<string> = new Set([
  'resources',
  'bases',
  'components',
  ...PLUGIN_LISTS,
]);

/** Lists of files and folders. Some can also contain the text of an object. Kustomize reads the names of fields in any case. */
const LISTS: ReadonlySet<string> = new Set([
  ...FOLDER_LISTS,
  'configurations',
  'crds',
  'patchesstrategicmerge',
]);

/** Fields with maps, and the fields of those that name files. */
const HOLDERS: Readonly<Record<string, readonly string[]>> = {
  patches: ['path'],
  patchesjson6902: ['path'],
  replacements: ['path'],
  openapi: ['path'],
  helmcharts: ['valuesfile', 'additionalvaluesfiles'],
  configmapgenerator: ['files', 'envs', 'env'],
  secretgenerator: ['files', 'envs', 'env'],
};

/** A file or folder that a kustomization names. */
export interface Reference {
  /** In lower case, such as `resources`. */
  field: string;
  text: string;
}

/** The kustomization with other names for the files and folders in it. */
export function withReferences(
  kustomization: Kustomization,
  replace: (reference: Reference) => string,
): Kustomization {
  return mapFields(kustomization, (field, value) => {
    const one = (text: unknown): unknown =>
      typeof text === 'string' && text !== '' && !isInline(text) ? replace({ field, text }) : text;
    if (LISTS.has(field)) return mapEach(value, one);
    const inner = Object.hasOwn(HOLDERS, field) ? HOLDERS[field] : undefined;
    if (inner === undefined) return value;
    return mapEach(value, (holder) =>
      isMap(holder)
        ? mapFields(holder, (name, named) =>
            inner.includes(name) ? mapEach(named, name === 'files' ? afterKey(one) : one) : named,
          )
        : holder,
    );
  });
}

export function referencesOf(kustomization: Kustomization): Reference[] {
  const found: Reference[] = [];
  withReferences(kustomization, (reference) => {
    found.push(reference);
    return reference.text;
  });
  return found;
}

/** The files of the generators whose objects keep their text. */
export function verbatimFilesOf(kustomization: Kustomization): string[] {
  const isAll = entriesOf(kustomization, 'generatoroptions').some(keepsItsText);
  const configMapGenerator = ['configmapgenerator', 'secretgenerator']
    .flatMap((field) => entriesOf(kustomization, field))
    .filter((generator) => isAll || (isMap(generator) && entriesOf(generator, 'options').some(keepsItsText)));
  return referencesOf({ configMapGenerator }).map(({ text }) => text);
}

/** The entries of a field, whatever its case. */
export function entriesOf(kustomization: Kustomization, field: string): unknown[] {
  return Object.entries(kustomization).flatMap(([name, value]) =>
    folded(name) === field ? (value ?? []) : [],
  );
}

/** A name as Go compares it with those of fields, for which `ſ` is an `s`. */
export function folded(name: string): string {
  return name.toUpperCase().toLowerCase();
}

export function isInline(text: string): boolean {
  return text.includes('\n') || text.startsWith('{');
}

/** The configuration of a built-in plugin with other names for its files, which start at the kustomization that lists it. */
export function withPluginReferences(
  plugin: Kustomization,
  replace: (reference: Reference) => string,
): Kustomization {
  const field = folded(textAt(plugin, '/kind') ?? '');
  const one = (text: unknown): unknown =>
    typeof text === 'string' && !isInline(text) ? replace({ field, text }) : text;
  return mapFields(plugin, (name, value) => {
    if (name === 'replacements') return withReferences({ replacements: value }, replace)['replacements'];
    return PLUGIN_FILES.test(name) ? mapEach(value, name === 'files' ? afterKey(one) : one) : value;
  });
}

/** In `files`, a key can come before the path. */
function afterKey(replace: (path: unknown) => unknown): (text: unknown) => unknown {
  return (text) => {
    const [, key = '', path = text] = (typeof text === 'string' && /^([^=]*=)(.*)$/s.exec(text)) || [];
    return key === '' ? replace(text) : key + String(replace(path));
  };
}

function mapEach(value: unknown, map: (entry: unknown) => unknown): unknown {
  return Array.isArray(value) ? value.map(map) : map(value);
}

function mapFields(fields: Kustomization, map: (field: string, value: unknown) => unknown): Kustomization {
  return Object.fromEntries(Object.entries(fields).map(([name, value]) => [name, map(folded(name), value)]));
}

/** Adds `spec.content.kustomize` to a kustomization, as Flux and Argo CD add their settings. */
export function withSettings(
  given: Kustomization,
  settings: Content['kustomize'] = {},
  { compatibility = [], overrideFiles }: Content = {},
): Kustomization {
  const kustomization = respelled(given, Object.keys(settings));
  const { components, patches, labels, images, replicas, commonLabels, commonAnnotations, ...others } =
    settings;
  const { ignoreMissingComponents: _, ...texts } = others;
  const result: Kustomization = { ...kustomization, ...texts };
  // `kustomize edit add`, which Argo CD runs, skips a component that is there already.
  const known = compatibility.includes('ArgoCD') ? entriesOf(kustomization, 'components') : [];
  const fresh = components?.filter((path) => !known.includes(path));
  for (const [field, added] of Object.entries({ components: fresh, patches, labels }))
    if (added) result[field] = [...entriesOf(kustomization, field), ...added];
  for (const [field, added] of Object.entries({ images, replicas })) {
    const isKept = (entry: unknown): boolean =>
      !added?.some(({ name }) => isMap(entry) && entry['name'] === name);
    const before = entriesOf(kustomization, field);
    if (added) result[field] = [...before.filter(isKept), ...added.map((entry) => withKept(entry, before))];
  }
  // `kustomize edit set image` sorts them, and each entry sees the result of those before. Releases without these files keep their order.
  if (overrideFiles !== undefined && images !== undefined && images.length > 0)
    result['images'] = entriesOf(result, 'images').toSorted((a, b) =>
      (textAt(a, '/name') ?? '') < (textAt(b, '/name') ?? '') ? -1 : 1,
    );
  for (const [field, added] of Object.entries({ commonLabels, commonAnnotations }))
    if (added) result[field] = { ...(isMap(result[field]) && result[field]), ...added };
  return result;
}

/** Gives these fields their usual names: under a second one, the old value could win. `imageTags` is an old name of `images`. */
function respelled(kustomization: Kustomization, fields: readonly string[]): Kustomization {
  const { imageTags, ...result } = Object.fromEntries(
    Object.entries(kustomization).map(([name, value]) => [
      [...fields, 'imageTags'].find((field) => folded(field) === folded(name)) ?? name,
      value,
    ]),
  );
  if (!Array.isArray(imageTags)) return result;
  const images = [...entriesOf(result, 'images'), ...(imageTags as unknown[])];
  return { ...respelled(result, ['images']), images };
}

/** As with `kustomize edit set image`, a field with `*` keeps its value. */
function withKept(entry: { name: string }, before: readonly unknown[]): object {
  const old = before.filter(isMap).find(({ name }) => name === entry.name);
  const fields = Object.entries(entry).map(
    ([field, value]) => [field, value === '*' ? old?.[field] : value] as const,
  );
  return Object.fromEntries(fields.filter(([, value]) => value !== undefined));
}

/** The resources of a folder without a kustomization, as Flux finds them. @param paths of all files, relative to the folder */
export function resourcesAmong(paths: readonly string[], isSelected: (path: string) => boolean): string[] {
  const built = new Set(paths.filter(isKustomizationFile).map((path) => posix.dirname(path)));
  const resources = paths.flatMap((path) => {
    const parts = path.split('/');
    if (parts.some((part) => part.startsWith('.')) || !isSelected(path)) return [];
    const folder = parts.map((_, index) => parts.slice(0, index).join('/')).find((above) => built.has(above));
    return folder ?? (/\.ya?ml$/.test(path) ? path : []);
  });
  return [...new Set(resources)].map((path) => `./${path}`);
}
