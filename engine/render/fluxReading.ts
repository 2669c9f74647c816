import { isMap } from '../objects/value.ts';
import { folded, type Kustomization } from './kustomization.ts';

/** `text`: strings, also in a list or as the values of a map. `kept`: anything. Otherwise the fields, of a map or of each map of a list. */
type Shape = 'text' | 'kept' | Fields;
type Fields = { readonly [field: string]: Shape };

const all = (shape: Shape, ...fields: string[]): Fields =>
  Object.fromEntries(fields.map((field) => [field, shape]));

const OBJECT = all('text', 'group', 'version', 'kind', 'name', 'namespace');
const SELECTOR = { ...OBJECT, ...all('text', 'labelSelector', 'annotationSelector') };
const MARKS = all('text', 'labels', 'annotations');
const OPTIONS = { ...MARKS, ...all('kept', 'disableNameSuffixHash', 'immutable') };
const GENERATOR = {
  ...all('text', 'name', 'namespace', 'behavior', 'literals', 'files', 'envs', 'env'),
  options: OPTIONS,
};

/** The fields that kustomize knows. */
const KUSTOMIZATION: Fields = {
  ...all('text', 'apiVersion', 'kind', 'namespace', 'namePrefix', 'nameSuffix', 'openapi', 'buildMetadata'),
  ...all('text', 'resources', 'bases', 'components', 'crds', 'configurations', 'patchesStrategicMerge'),
  ...all('text', 'generators', 'transformers', 'validators', 'commonLabels', 'commonAnnotations'),
  ...all('kept', 'vars', 'sortOptions', 'helmGlobals', 'helmCharts', 'helmChartInflationGenerator'),
  ...all(all('text', 'name', 'newName', 'newTag', 'tagSuffix', 'digest'), 'images', 'imageTags'),
  ...all({ path: 'text', patch: 'text', target: SELECTOR, options: 'kept' }, 'patches', 'patchesJson6902'),
  metadata: { ...MARKS, name: 'text', namespace: 'text' },
  labels: { pairs: 'text', ...all('kept', 'includeSelectors', 'includeTemplates', 'fields') },
  replicas: { name: 'text', count: 'kept' },
  replacements: {
    ...all('text', 'path', 'sourceValue'),
    source: { ...OBJECT, fieldPath: 'text', options: 'kept' },
    targets: { select: SELECTOR, reject: SELECTOR, fieldPaths: 'text', options: 'kept' },
  },
  configMapGenerator: GENERATOR,
  secretGenerator: { ...GENERATOR, type: 'text' },
  generatorOptions: OPTIONS,
};

/**
 * Flux reads the kustomization at its path, and writes it again before kustomize sees it. That drops unknown fields, and makes
 * text of numbers and booleans. Kustomize alone refuses both.
 */
export function asReadByFlux(kustomization: Kustomization): Kustomization {
  // An unknown list stays an error: without a misspelled `resources`, its objects would be pruned.
  const lists = Object.entries(kustomization).filter(([, value]) => Array.isArray(value));
  return Object.assign(
    shaped(kustomization, KUSTOMIZATION) as Kustomization,
    Object.fromEntries(lists.filter(([name]) => shapeOf(name, KUSTOMIZATION) === undefined)),
  );
}

function shapeOf(name: string, fields: Fields): Shape | undefined {
  return Object.entries(fields).find(([field]) => folded(field) === folded(name))?.[1];
}

function shaped(value: unknown, shape: Shape): unknown {
  if (shape === 'kept') return value;
  if (Array.isArray(value)) return value.map((entry) => shaped(entry, shape));
  if (!isMap(value)) return shape === 'text' ? asText(value) : value;
  const fields = Object.entries(value).flatMap(([name, entry]) => {
    const inner = shape === 'text' ? shape : shapeOf(name, shape);
    return inner === undefined ? [] : [[name, shaped(entry, inner)] as const];
  });
  return Object.fromEntries(fields);
}

/** Flux can round longer fractions. They stay numbers, and so an error. */
function asText(value: unknown): unknown {
  if (typeof value === 'boolean') return String(value);
  const isExact =
    typeof value === 'number' && (Number.isSafeInteger(value) || /^-?[\d.]{3,7}$/.test(String(value)));
  return isExact ? String(value) : value;
}
