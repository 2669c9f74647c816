import type { KubeObject } from '../../api/object.ts';

/** The values of objects, by a name such as `Deployment web .spec.replicas`. The name of an object alone says that it exists. */
export type Fields = Map<string, unknown>;

/** What a tool or the cluster adds or removes, without a difference for the user. */
const IGNORED = [
  /^\.status\b/,
  /^\.metadata\.(?:namespace|uid|resourceVersion|generation|creationTimestamp|managedFields|finalizers)\b/,
  /\.(?:labels|annotations)\.(?:convoy\.kumodo\.io|meta\.helm\.sh|deployment\.kubernetes\.io|(?:pv|volume)\.[\w.]+)\//,
  /^\.metadata\.labels\.app\.kubernetes\.io\/managed-by$/,
  /^\.metadata\.annotations\.helm\.sh\/hook/,
  /controller-uid$/,
];
/** What the API server allocates. */
export const ALLOCATED = /\.(?:clusterIPs?(?:\.\d)?|nodePort|healthCheckNodePort|volumeName)$/;

function nameOf({ kind, metadata }: KubeObject): string {
  return `${kind} ${metadata.name}`;
}

export function fieldsOf(objects: readonly KubeObject[]): Fields {
  const fields: Fields = new Map();
  // helm often leaves the namespace out, so it only counts for objects with the same name.
  const named = Map.groupBy(objects, nameOf);
  for (const object of objects) {
    const name = nameOf(object);
    const isElsewhere =
      (named.get(name)?.length ?? 0) > 1 && !(object.metadata.namespace ?? 'chart-').startsWith('chart-');
    const id = isElsewhere ? `${name} in ${object.metadata.namespace}` : name;
    const add = (value: unknown, path: string): void => {
      if (value === null || value === '' || (value === 'TCP' && path.endsWith('.protocol'))) return;
      if (typeof value === 'object')
        for (const [key, part] of Object.entries(value)) add(part, `${path}.${key}`);
      else if (path.startsWith('.stringData.'))
        add(Buffer.from(value as string).toString('base64'), path.replace('stringData', 'data'));
      else if (!IGNORED.some((pattern) => pattern.test(path))) fields.set(`${id} ${path}`, value);
    };
    fields.set(id, 'exists');
    add(object, '');
  }
  return fields;
}

/** The names of the fields that differ. */
export function differing(a: Fields, b: Fields): string[] {
  return [...new Set([...a.keys(), ...b.keys()])].filter((name) => a.get(name) !== b.get(name));
}

/** A line for each of the first differences. A random field only has to exist on both sides. */
export function differences(helm: Fields, convoy: Fields, isRandom: (name: string) => boolean): string[] {
  const shown = (value: unknown) => (value === undefined ? 'nothing' : JSON.stringify(value).slice(0, 100));
  return differing(helm, convoy)
    .filter((name) => !(isRandom(name) && helm.has(name) && convoy.has(name)))
    .filter(
      (name) => !name.includes(' .') || [helm, convoy].every((side) => side.has(name.split(' .')[0] ?? '')),
    )
    .slice(0, 10)
    .map((name) => `${name}: helm ${shown(helm.get(name))}, Convoy ${shown(convoy.get(name))}`);
}
