// What a Release means by its `clusterRef`, and who may use a Cluster (docs/guides/clusters.md, "One Cluster for several namespaces").
import type { Cluster } from './cluster.ts';
import { listsNamespace } from './namespaceList.ts';
import type { Release } from './release.ts';

type Referrer = Pick<Release, 'metadata'> & { spec: Pick<Release['spec'], 'clusterRef'> };

/** Where the Cluster of a Release is; undefined if it names none. */
export function clusterAt({
  metadata,
  spec: { clusterRef },
}: Referrer): { namespace: string; name: string } | undefined {
  return clusterRef && { namespace: clusterRef.namespace ?? metadata.namespace ?? '', name: clusterRef.name };
}

/** The same as `namespace/name`. */
export function clusterKey(release: Referrer): string | undefined {
  const at = clusterAt(release);
  return at && `${at.namespace}/${at.name}`;
}

export function usesSharedCluster({ metadata, spec }: Referrer): boolean {
  return (spec.clusterRef?.namespace ?? metadata.namespace) !== metadata.namespace;
}

/** For people: `prod`, or `clusters/prod` if it is in another namespace. */
export function clusterName(release: Referrer): string | undefined {
  return usesSharedCluster(release) ? clusterKey(release) : release.spec.clusterRef?.name;
}

/** Whether it stands for the cluster that the controller runs on. */
export function isHomeCluster({ spec }: Pick<Cluster, 'spec'>): boolean {
  return spec?.kubeconfig === undefined;
}

/** Whether the Releases of a namespace may name a Cluster. */
export function admits(cluster: Pick<Cluster, 'metadata' | 'spec'>, namespace: string): boolean {
  return (
    cluster.metadata.namespace === namespace ||
    (!isHomeCluster(cluster) && listsNamespace(cluster.spec?.namespaces ?? [], namespace))
  );
}
