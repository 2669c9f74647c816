import { admits, clusterAt, clusterKey, usesSharedCluster } from '../../api/clusterRef.ts';
import { storeKey } from '../../api/object.ts';
import { areRivals, readSharedLogin } from '../../engine/source/sharedLogin.ts';
import { type Check, warning } from './finding.ts';

/** Faults of what an administrator shares with teams. */
export const SHARING_CHECKS: Readonly<Record<string, Check>> = {
  'shared logins are valid': ({ logins }) => {
    const all = logins.map((secret) => ({ ...secret.metadata, read: readSharedLogin(secret) }));
    return all.flatMap(({ name, namespace = '', read }, at) => {
      const fix = [`kubectl -n ${namespace} edit secret ${name}`];
      if ('problem' in read) return warning(`the shared login ${name} is not used`, fix, read.problem);
      const rival = all
        .slice(0, at)
        .find(
          (other) =>
            other.namespace === namespace && !('problem' in other.read) && areRivals(other.read, read),
        );
      if (rival === undefined) return [];
      const why = `both are for ${read.url} and have a namespace in common, whose sources fail`;
      return warning(`the shared logins ${rival.name} and ${name} conflict`, fix, why);
    });
  },

  'shared Clusters list their teams': ({ releases, clusters, unread }) => {
    const byKey = new Map(clusters.map((cluster) => [storeKey(cluster), cluster]));
    const teams = Map.groupBy(
      releases.filter(usesSharedCluster),
      (one) => `${one.metadata.namespace ?? ''} ${clusterKey(one) ?? ''}`,
    );
    return [...teams.values()].flatMap(([release]) => {
      if (release === undefined || unread.includes('Clusters')) return [];
      const { name: first, namespace: team = '' } = release.metadata;
      const { name = '', namespace = '' } = clusterAt(release) ?? {};
      const cluster = byKey.get(`${namespace}/${name}`);
      if (cluster !== undefined && admits(cluster, team)) return [];
      return warning(
        `Release ${first} in ${team} names Cluster ${name} in ${namespace}, which ${cluster === undefined ? 'does not exist' : `does not list ${team}`}`,
        [
          'if the team may use it:',
          `kubectl convoy cluster add ${name} -n ${namespace} --target-context CONTEXT --team ${team}`,
        ],
      );
    });
  },
};
