import { GROUP } from '../../api/group.ts';
import { groupOf, type KubeObject } from '../../api/object.ts';
import { isMap } from '../objects/value.ts';
import { isBuiltInGroup } from '../objects/builtIn.ts';

/** Where null has a meaning in the objects of a group. */
interface NullRules {
  /** Whether the value of a field is data of any form, which is left as it is. */
  isOpaque: (field: string, parent: string, value: unknown) => boolean;
  /** Fields that are maps: the API server keeps a key whose value is null, with an empty value. */
  maps: ReadonlySet<string>;
}

/** The names of all fields of Kubernetes that are maps. A test compares them with the schemas of the API server. */
export const MAP_FIELDS: ReadonlySet<string> = new Set([
  ...['labels', 'annotations', 'matchLabels', 'selector', 'nodeSelector'],
  ...['data', 'binaryData', 'stringData', 'parameters', 'options', 'volumeAttributes', 'attributes'],
  ...['limits', 'requests', 'hard', 'capacity', 'overhead', 'podFixed', 'counters'],
  ...['default', 'defaultRequest', 'max', 'min', 'maxLimitRequestRatio'],
  ...[
    'extra',
    'deprecatedTopology',
    'userAnnotations',
    'unverifiedUserAnnotations',
    'attestations',
    'nodeAllocatableResources',
  ],
]);

const OF_KUBERNETES: NullRules = {
  isOpaque: (field, _, value) => field === 'openAPIV3Schema' && value !== null,
  maps: MAP_FIELDS,
};

const OF_CONVOY: NullRules = {
  isOpaque: (field, parent, value) =>
    parent === 'jsonPatch'
      ? field === 'value'
      : value !== null &&
        (field === 'mergePatch' || field === 'job' || (parent === 'helm' && field === 'values')),
  maps: new Set(),
};

/**
 * Returns an object without the fields that are null, which means "not set" (docs/reference/sources.md, "What is rejected"). Of custom
 * resources, only the metadata is changed: their CRD may give null a meaning. Parts without a null are shared with the given
 * object, which is not modified.
 */
export function withoutNulls<T extends KubeObject>(object: T): T {
  const group = groupOf(object.apiVersion);
  const rules = group === GROUP ? OF_CONVOY : isBuiltInGroup(group) ? OF_KUBERNETES : undefined;
  const metadata = cleanMetadata(object.metadata);
  const whole = metadata === object.metadata ? object : { ...object, metadata };
  return rules === undefined ? whole : (clean(whole, '', rules) as T);
}

/** A label or an annotation that is null becomes an empty text, as in the API server. */
export function cleanMetadata(metadata: KubeObject['metadata']): KubeObject['metadata'] {
  let result = clean(metadata, 'metadata', OF_KUBERNETES) as KubeObject['metadata'];
  for (const field of ['labels', 'annotations'] as const) {
    const entries = Object.entries<string | null>(result[field] ?? {});
    if (entries.some(([, text]) => text === null))
      result = { ...result, [field]: Object.fromEntries(entries.map(([key, text]) => [key, text ?? ''])) };
  }
  return result;
}

/** @param name the field that has this value, or the list that has this item */
function clean(value: unknown, name: string, rules: NullRules): unknown {
  if (Array.isArray(value)) return cleanList(value, name, rules);
  if (!isMap(value)) return value;
  let result = value;
  for (const [field, before] of Object.entries(value)) {
    if (rules.isOpaque(field, name, before)) continue;
    const isUnset = before === null && !rules.maps.has(name);
    // The API server reads it as TCP, but server-side apply takes it for another port.
    const isEmptyProtocol =
      before === '' && field === 'protocol' && name === 'ports' && rules === OF_KUBERNETES;
    const after = isUnset ? undefined : isEmptyProtocol ? 'TCP' : clean(before, field, rules);
    if (after === before) continue;
    if (result === value) result = { ...value };
    if (isUnset) Reflect.deleteProperty(result, field);
    else result[field] = after;
  }
  return result;
}

/** Items that are null stay, since the API server reads them as empty ones. */
function cleanList(list: readonly unknown[], name: string, rules: NullRules): unknown {
  // The items of a list are never maps, even if a map has its name elsewhere.
  const items = list.map((item) => clean(item, rules.maps.has(name) ? '' : name, rules));
  return items.every((item, index) => item === list[index]) ? list : items;
}

/**
 * Returns a value without the fields at these paths that are null.
 * @param paths as the API server names them, such as `spec.ports[0].name`
 */
export function withoutNullsAt(value: unknown, paths: { has: (path: string) => boolean }, at = ''): unknown {
  if (Array.isArray(value)) return value.map((item, index) => withoutNullsAt(item, paths, `${at}[${index}]`));
  if (!isMap(value)) return value;
  const fields = Object.entries(value).flatMap(([field, part]) => {
    const path = at === '' ? field : `${at}.${field}`;
    return part === null && paths.has(path) ? [] : [[field, withoutNullsAt(part, paths, path)] as const];
  });
  return Object.fromEntries(fields);
}
