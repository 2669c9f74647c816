import { describe, groupOf, keyOf, type KubeObject, type ObjectKey } from '../../api/object.ts';
import type { Content } from '../../api/release.ts';
import { firstLines } from '../../api/text.ts';
import type { SourceObject } from '../objects/kubeObject.ts';

// What a Release leaves to the tool that it was imported from (docs/reference/content.md, "Objects of Argo CD and Flux").

export type Tool = NonNullable<Content['leaveOut']>[number];

const PART_OF: Readonly<Record<Tool, string>> = { ArgoCD: 'argocd', Flux: 'flux' };

/** Whether only this tool acts on a kind. Argo Rollouts and Workflows have the group of Argo CD. */
export function isKindOf(tool: Tool, { group, kind }: Pick<ObjectKey, 'group' | 'kind'>): boolean {
  return tool === 'Flux'
    ? group.endsWith('.fluxcd.io') || group === 'fluxcd.controlplane.io'
    : group === 'argoproj.io' && ['Application', 'ApplicationSet', 'AppProject'].includes(kind);
}

/** Whether an object is for the tool, or installs it. */
export function isOf(tool: Tool, { apiVersion, kind, metadata }: KubeObject): boolean {
  const isPart = metadata.labels?.['app.kubernetes.io/part-of'] === PART_OF[tool];
  return isPart || isKindOf(tool, { group: groupOf(apiVersion), kind });
}

export function withoutTools(
  sources: SourceObject[],
  tools: readonly Tool[],
  warnings: string[],
): SourceObject[] {
  const left = new Set(sources.filter(({ object }) => tools.some((tool) => isOf(tool, object))));
  if (left.size === 0) return sources;
  const names = firstLines([...left], 3, ({ object }) => describe({ ...keyOf(object), group: '' }));
  warnings.push(`left out by spec.content.leaveOut: ${names.join(', ')}`);
  return sources.filter((source) => !left.has(source));
}

/** The name without the hash that a generator of kustomize has appended; undefined if it has none. */
export function withoutHash(name: string): string | undefined {
  return /^(.+)-[2456789bcdfghkmt]{10}$/.exec(name)?.[1];
}

/** Gives generated ConfigMaps and Secrets a name that other Releases can read. The one with the hash stays if an object names it. */
export function withStableNames(sources: SourceObject[], names: readonly string[]): SourceObject[] {
  if (names.length === 0) return sources;
  return sources.flatMap((source) => {
    const { object } = source;
    const name = withoutHash(object.metadata.name);
    const isData = object.apiVersion === 'v1' && (object.kind === 'ConfigMap' || object.kind === 'Secret');
    if (!isData || name === undefined || !names.includes(name)) return source;
    const { immutable: _, ...copy } = structuredClone(object);
    const stable = { ...source, object: { ...copy, metadata: { ...copy.metadata, name } } };
    const isNamed = sources.some(
      (other) => other !== source && JSON.stringify(other.object).includes(object.metadata.name),
    );
    return isNamed ? [source, stable] : stable;
  });
}
