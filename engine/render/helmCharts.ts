// Reads `helmCharts` of a kustomization as kustomize does (docs/reference/content.md, "Kustomizations").
import { posix } from 'node:path';
import { problem } from '../objects/errors.ts';
import { isMap, isRawNumber } from '../objects/value.ts';
import { entriesOf, folded, type Kustomization } from './kustomization.ts';
import { isDnsName } from '../../api/names.ts';

type Values = Record<string, unknown>;

export interface ChartEntry {
  name: string;
  repo: string | undefined;
  version: string | undefined;
  /** Where kustomize looks before it fetches, from the folder of the kustomization. */
  folder: string;
  releaseName: string;
  namespace: string | undefined;
  valuesFile: string | undefined;
  additionalValuesFiles: string[];
  valuesInline: Values;
  valuesMerge: string;
  includeCRDs: boolean;
  skipHooks: boolean;
  kubeVersion: string | undefined;
  apiVersions: string[];
}

export const CHART_GENERATOR = 'HelmChartInflationGenerator';

const FIELDS: ReadonlySet<string> = new Set(
  [
    ...[
      'name',
      'repo',
      'version',
      'devel',
      'releaseName',
      'nameTemplate',
      'namespace',
      'kubeVersion',
      'apiVersions',
    ],
    ...[
      'valuesFile',
      'additionalValuesFiles',
      'valuesInline',
      'valuesMerge',
      'includeCRDs',
      'skipHooks',
      'skipTests',
      'chartHome',
      'debug',
    ],
  ].map(folded),
);

/** @throws RenderError */
export function chartEntriesOf(kustomization: Kustomization, where: string): ChartEntry[] {
  if (entriesOf(kustomization, 'helmchartinflationgenerator').length > 0)
    throw problem(where, 'helmChartInflationGenerator is not read', 'write its entries as helmCharts');
  const [globals = {}] = entriesOf(kustomization, 'helmglobals').filter(isMap);
  const [home = 'charts'] = textsIn(globals, 'charthome');
  return entriesOf(kustomization, 'helmcharts').map((entry, index) =>
    readEntry(isMap(entry) ? entry : {}, home, `${where}: helmCharts[${index}]`),
  );
}

function readEntry(entry: Values, home: string, where: string): ChartEntry {
  const text = (field: string): string | undefined => textsIn(entry, field)[0];
  const flag = (field: string): boolean => entriesOf(entry, field).includes(true);
  const [name, repo, version, valuesMerge = 'override'] = ['name', 'repo', 'version', 'valuesmerge'].map(
    text,
  );
  const releaseName = text('releasename') ?? text('nametemplate') ?? 'release-name';
  const unknown = Object.keys(entry).find((field) => !FIELDS.has(folded(field)));
  if (unknown !== undefined)
    throw problem(
      where,
      `${JSON.stringify(unknown.slice(0, 100))} is no field of a chart`,
      'correct its name',
    );
  if (name === undefined) throw problem(where, 'it has no name', 'add that of the chart');
  // It becomes an argument of helm.
  if (releaseName.length > 53 || !isDnsName(releaseName))
    throw problem(
      where,
      'the name of its release is not valid',
      'set releaseName to at most 53 lowercase letters, digits and dashes',
    );
  if (!['override', 'merge', 'replace'].includes(valuesMerge))
    throw problem(where, 'valuesMerge is not valid', 'use override, merge or replace');
  return {
    name,
    repo,
    releaseName,
    valuesMerge,
    version: version ?? (flag('devel') ? '>=0.0.0-0' : undefined),
    folder: posix.join(
      text('charthome') ?? home,
      repo === undefined || version === undefined ? '.' : `${name}-${version}`,
      name,
      '.',
    ),
    namespace: text('namespace'),
    valuesFile: text('valuesfile'),
    additionalValuesFiles: textsIn(entry, 'additionalvaluesfiles'),
    valuesInline: entriesOf(entry, 'valuesinline').find(isMap) ?? {},
    includeCRDs: flag('includecrds'),
    skipHooks: flag('skiphooks'),
    kubeVersion: text('kubeversion'),
    apiVersions: textsIn(entry, 'apiversions'),
  };
}

/** @param field in lower case */
export function textsIn(fields: Values, field: string): string[] {
  return entriesOf(fields, field)
    .map((value) => (isRawNumber(value) ? value.rawJSON : typeof value === 'number' ? String(value) : value))
    .filter((value): value is string => typeof value === 'string' && value !== '');
}

/** The kustomization with folders in place of its charts. */
export function withChartsAs(kustomization: Kustomization, folders: readonly string[]): Kustomization {
  const others = Object.entries(kustomization).filter(
    ([field]) => !/^(?:helmcharts|helmglobals|resources)$/.test(folded(field)),
  );
  return { ...Object.fromEntries(others), resources: [...entriesOf(kustomization, 'resources'), ...folders] };
}

/** @param ofFile those of `valuesFile`, or else the defaults of the chart */
export function withInlineValues({ valuesInline, valuesMerge }: ChartEntry, ofFile: Values): Values {
  if (valuesMerge === 'replace') return valuesInline;
  return valuesMerge === 'merge' ? overlaid(valuesInline, ofFile) : overlaid(ofFile, valuesInline);
}

/** Unlike in helm, null only removes the weaker value, so the default of the chart counts. */
function overlaid(weak: Values, strong: Values): Values {
  const fields = Object.entries({ ...weak, ...strong }).flatMap(([key, value]): [string, unknown][] => {
    if (strong[key] === null) return [];
    const [below, above] = [weak[key], strong[key]];
    return [[key, isMap(above) ? overlaid(isMap(below) ? below : {}, above) : value]];
  });
  return Object.fromEntries(fields);
}

/** The entry of `helmCharts` that does the same as this plugin; undefined for other plugins. A plugin inherits nothing from its kustomization. */
export function entryForGenerator(plugin: unknown): Values | undefined {
  if (!isMap(plugin) || plugin['apiVersion'] !== 'builtin' || plugin['kind'] !== CHART_GENERATOR)
    return undefined;
  const fields = Object.entries(plugin).flatMap(([field, value]): [string, unknown][] =>
    FIELDS.has(folded(field)) ? [[folded(field), value]] : [],
  );
  return { namespace: 'default', charthome: 'charts', ...Object.fromEntries(fields) };
}
