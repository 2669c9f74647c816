import { posix } from 'node:path';
import type { Content } from '../../api/release.ts';
import { jsonAsYaml } from '../objects/canonical.ts';
import { problem } from '../objects/errors.ts';
import { isMap, defined } from '../objects/value.ts';
import type { TextFile } from '../source/files.ts';
import { parseYaml } from '../yaml/yaml.ts';

// The settings of a source as Argo CD writes them, in an Application or in `content.overrideFiles`.

type Kustomize = NonNullable<Content['kustomize']>;
type ValuesFile = NonNullable<NonNullable<Content['helm']>['valuesFiles']>[number];

/** An argument of `kustomize edit set image`. */
export function imageOf(text: string): NonNullable<Kustomize['images']>[number] {
  const [, name, fresh = '', newTag, digest] =
    /^(?:([^=]+)=)?(.*?)(?::([^:/@]+))?(?:@(.+))?$/s.exec(text) ?? [];
  return defined({ name: name ?? fresh, newName: name === undefined ? undefined : fresh, newTag, digest });
}

/** The argument of `--set` for a parameter. */
export function assignmentOf(name: string, value: string): string {
  return `${name}=${escapeCommas(value)}`;
}

/** A comma separates only the items of a list in braces. */
export function escapeCommas(value: string): string {
  return /^\{.*\}$/s.test(value) ? value : value.replaceAll(/(?<!\\),/g, '\\,');
}

/** @param folder of the chart */
export function valuesFileOf(file: string, folder: string): ValuesFile {
  const path = /^\$[^/]+\/|^\//.test(file) ? file.replace(/^[^/]*\//, '') : posix.join(folder, file);
  return { path, ...(/[*?[]/.test(path) && { glob: true }) };
}

/** The settings of a kustomization after the files. @throws RenderError */
export function overriddenKustomize(
  settings: Kustomize | undefined,
  files: readonly TextFile[],
): Kustomize | undefined {
  const read = (field: string, value: unknown, before: Record<string, unknown> = {}): unknown => {
    if (field === 'images') return itemsOf(value).map((image) => imageOf(String(image)));
    if (field === 'replicas') return mapsOf(value).map(({ name, count }) => ({ name, count: Number(count) }));
    if (field === 'components' || field === 'patches') return itemsOf(value);
    return isMap(value) && isMap(before[field]) ? { ...before[field], ...value } : value;
  };
  return overridesIn(files, 'kustomize').reduce<Kustomize | undefined>((before, [field, value]) => {
    // `import` writes `labelWithoutSelector` as the only entry of `labels`.
    const [label] =
      field === 'commonLabels' && before?.commonLabels === undefined ? (before?.labels ?? []) : [];
    if (label === undefined) return { ...before, [field]: read(field, value, before) };
    const pairs = read('pairs', value, label) as typeof label.pairs;
    return { ...before, labels: before?.labels?.with(0, { ...label, pairs }) ?? [] };
  }, settings);
}

export interface HelmOverrides {
  /** In place of those of the Release. */
  assignments?: string[];
  valuesFiles?: ValuesFile[];
  /** Texts of values files that come after those of the Release. */
  values: string[];
}

/** @throws RenderError */
export function helmOverridesIn(files: readonly TextFile[], folder: string): HelmOverrides {
  const found: HelmOverrides = { values: [] };
  for (const [field, value] of overridesIn(files, 'helm')) {
    if (field === 'valueFiles')
      found.valuesFiles = itemsOf(value).map((file) => valuesFileOf(String(file), folder));
    else if (field !== 'parameters') found.values.push(typeof value === 'string' ? value : jsonAsYaml(value));
    else
      found.assignments = mapsOf(value).map(
        ({ name, value: text = '', forceString, forcestring = forceString }) => {
          const flag = forcestring === true ? '--set-string' : '--set';
          return `${flag}=${assignmentOf(
            String(name),
            String(text).replaceAll('$$', () => '$'),
          )}`;
        },
      );
  }
  return found;
}

const KNOWN = {
  helm: ['parameters', 'valueFiles', 'values', 'valuesObject'],
  kustomize: [
    'images',
    'replicas',
    'components',
    'patches',
    'namespace',
    'namePrefix',
    'nameSuffix',
    'commonLabels',
    'commonAnnotations',
  ],
};
/** Argo CD does not take these from a file. */
const FIXED = ['chart', 'path', 'repoURL', 'targetRevision'];

function overridesIn(
  files: readonly TextFile[],
  tool: keyof typeof KNOWN,
): [field: string, value: unknown][] {
  return files.flatMap(({ path, text }) => {
    const { [tool]: own, ...others } = mapsOf([parseYaml(text, path)[0]?.value])[0] ?? {};
    const entries = Object.entries(isMap(own) ? own : {}).filter(([, value]) => value !== null);
    const [unknown] = [
      ...Object.keys(others).filter((field) => !FIXED.includes(field)),
      ...entries.flatMap(([field]) => (KNOWN[tool].includes(field) ? [] : `${tool}.${field}`)),
      ...(/\$\{?ARGOCD_/.test(JSON.stringify(entries)) ? ['a variable of Argo CD'] : []),
    ];
    if (unknown === undefined) return entries;
    throw problem(
      path,
      `Convoy does not read ${unknown} from this file`,
      'write its settings into the Release, and remove it from spec.content.overrideFiles',
    );
  });
}

function itemsOf(value: unknown): unknown[] {
  return Array.isArray(value) ? value : [value];
}

function mapsOf(value: unknown): Record<string, unknown>[] {
  return itemsOf(value).filter(isMap);
}
