import type { KubeObject } from '../../api/object.ts';
import { canonicalJson } from './canonical.ts';
import { containersOfAnyKind, listAt, podSpecOf } from './podSpec.ts';
import { textAt } from './pointer.ts';
import { isMap } from './value.ts';

type Entry = Record<string, unknown>;

/**
 * A create accepts entries with the same key in some lists, and an apply does not. Rewrites these lists so that they mean the same
 * without a repeated key. Modifies the manifest.
 */
export function removeRepeats(manifest: KubeObject): void {
  const rewrite = (holder: Entry, field: string, change: (list: Entry[]) => Entry[]): void => {
    const list = holder[field];
    if (Array.isArray(list) && list.every(isMap)) holder[field] = change(list);
  };
  if (manifest.kind === 'ServiceAccount') rewrite(manifest, 'secrets', distinct);
  rewrite(podSpecOf(manifest), 'imagePullSecrets', distinct);
  rewrite(podSpecOf(manifest), 'hostAliases', byAddress);
  for (const container of containersOfAnyKind(manifest)) {
    rewrite(container, 'ports', (ports) => withSecondNames(distinct(ports)));
    rewrite(container, 'env', withoutOverridden);
  }
}

function distinct(list: Entry[]): Entry[] {
  return [...new Map(list.map((entry) => [canonicalJson(entry), entry])).values()];
}

function byAddress(aliases: Entry[]): Entry[] {
  return [...new Set(aliases.map(({ ip }) => ip))].map((ip) => ({
    ip,
    hostnames: aliases.flatMap((alias) => (alias['ip'] === ip ? listAt(alias, ['hostnames']) : [])),
  }));
}

/** Services and probes may use both names of a port. An empty protocol is another key, and the API server then makes it TCP. */
function withSecondNames(ports: Entry[]): Entry[] {
  const isTcp = (port: Entry): boolean => (port['protocol'] ?? 'TCP') === 'TCP';
  return ports.map((port) => {
    const first = ports.find((other) => isTcp(other) && other['containerPort'] === port['containerPort']);
    return isTcp(port) && first !== port ? { ...port, protocol: '' } : port;
  });
}

/** `$$` is an escaped dollar sign. */
const REFERENCE = /\$\$|\$\(([^)]*)\)/g;

/** The last variable of a name counts. An earlier one stays, under another name, if a `$(NAME)` needs its value. */
function withoutOverridden(env: Entry[]): Entry[] {
  const last = new Map(env.map((entry) => [entry['name'], entry]));
  const latest = new Map<unknown, Entry>();
  const needed = new Set<unknown>(last.keys());
  const renamed = env.map((entry, index) => {
    const { name } = entry;
    const value = textAt(entry, '/value')?.replace(REFERENCE, (text, used: string | undefined) => {
      const source = textAt(latest.get(used), '/name');
      needed.add(source);
      return source === undefined ? text : `$(${source})`;
    });
    const own = last.get(name) === entry ? name : `CONVOY_${index}_${String(name)}`;
    const written = { ...entry, name: own, ...(value !== undefined && { value }) };
    latest.set(name, written);
    return written;
  });
  return renamed.filter(({ name }) => needed.has(name));
}
