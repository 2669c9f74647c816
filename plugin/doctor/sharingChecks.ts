import { admits, clusterAt, clusterKey, usesSharedCluster } from '../../api/clusterRef.ts';
import { storeKey } from '../../api/object.ts';
import { areRivals, readSharedLogin } from '../../engine/source/sharedLogin.ts';
import { type Check, warning } from './finding.ts';
import { listsNamespace } from '../../api/namespaceList.ts';
import { firstLines } from '../../api/text.ts';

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
          'That lets a deletion that waits go on. To remove the Release without its objects, set spec.syncPolicy.deletionPolicy: Orphan.',
        ],
      );
    });
  },

  'shared Clusters keep their teams apart': ({ clusters }) =>
    clusters.flatMap(
      ({ metadata: { name, namespace = '' }, spec: { grants, namespaces = [], kubeconfig } = {} }) => {
        const add = `kubectl convoy cluster add ${name} -n ${namespace} --target-context CONTEXT`;
        const why = 'each of them can read the Secrets of the others, and act as them';
        const admins = Object.entries(grants ?? {}).flatMap(([team, grant]) =>
          grant === 'cluster-admin' && team !== namespace && listsNamespace(namespaces, team) ? team : [],
        );
        if (admins.length > 1)
          return warning(
            `several teams are cluster-admin on Cluster ${name} in ${namespace}: ${firstLines(admins, 5).join(', ')}`,
            ['for each team that needs only its own namespace:', `${add} --grant edit --team TEAM`],
            why,
          );
        const isAdded =
          kubeconfig?.secretRef?.key?.startsWith('token-') === true ||
          kubeconfig?.identity?.serviceAccountName === `${name}-login`;
        return grants === undefined && isAdded && namespaces.length > 1
          ? warning(
              `several teams may be cluster-admin on Cluster ${name} in ${namespace}`,
              ['to record and print the grant of each team, without changing it:', add],
              'an earlier version of cluster add gave its last --grant to all teams',
            )
          : [];
      },
    ),
};
