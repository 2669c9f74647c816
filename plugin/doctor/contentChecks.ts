import type { KubeObject } from '../../api/object.ts';
import type { Condition, Release } from '../../api/release.ts';
import { count } from '../../api/text.ts';
import { apart } from '../../client/dashboard/prose.ts';
import { conditionOf } from '../../engine/status/conditions.ts';
import { type Check, error, warning } from './finding.ts';
import { isRoot } from '../../engine/installation/root.ts';

/** Faults of what users have created. */
export const CONTENT_CHECKS: Readonly<Record<string, Check>> = {
  'the root Release': ({ releases, inGit, unread }) => [
    ...inGit
      .filter((namespace) => !releases.some((one) => isRoot(one) && one.metadata.namespace === namespace))
      .flatMap((namespace) =>
        unread.includes('Releases')
          ? []
          : warning(
              `this installation is kept in Git, but its Release root in ${namespace} is gone: no commit arrives`,
              ['kubectl convoy install --from-git URL --path FOLDER'],
            ),
      ),
    ...releases.filter(isRoot).flatMap(({ metadata: { name, namespace = '' }, status }) => {
      const ready = conditionOf(status?.conditions, 'Ready');
      const fix = [
        'commit and push the files that install --from-git has written',
        `kubectl convoy release why ${name} -n ${namespace}`,
      ];
      return ready?.status === 'True'
        ? []
        : warning('this cluster follows Git, and its root Release is not ready', fix, ready?.message);
    }),
  ],
  'ServiceAccounts of Releases': ({ releases }) => {
    const denied = releases.filter(
      ({ status }) => conditionOf(status?.conditions, 'Ready')?.reason === 'AccessDenied',
    );
    const [first] = denied;
    if (first === undefined) return [];
    const { name, namespace = '' } = first.metadata;
    return warning(
      `${count(denied.length, 'Release')} ${denied.length === 1 ? 'lacks' : 'lack'} rights`,
      [
        `kubectl convoy release why ${name} -n ${namespace}`,
        // The usual rights may be there already, and not be enough.
        ...(messageOf(first).includes('does not exist in namespace')
          ? [`kubectl convoy install --grant edit --team ${namespace}`]
          : []),
      ],
      `${namespace}/${name}: ${messageOf(first)}`,
    );
  },

  'Fleets reach their members': ({ fleets }) =>
    fleets.flatMap((fleet) => {
      const { name, namespace = '' } = fleet.metadata;
      const { reason, message = '' } = readyOf(fleet) ?? {};
      if (reason !== 'AccessDenied' && reason !== 'Unsupported') return [];
      const { prose, command } = apart(message);
      const fix = command ?? `kubectl convoy fleet why ${name} -n ${namespace}`;
      return warning(
        `Fleet ${name} in ${namespace} cannot update its members`,
        [fix],
        prose.replace(/:$/, ''),
      );
    }),

  'ReleaseSets make their Releases': ({ sets }) =>
    sets.flatMap((set) => {
      const { name, namespace = '' } = set.metadata;
      if (!['ExpansionFailed', 'Conflict', 'Rejected'].includes(readyOf(set)?.reason ?? '')) return [];
      return warning(
        `ReleaseSet ${name} in ${namespace} writes nothing`,
        [`kubectl convoy set why ${name} -n ${namespace}`],
        messageOf(set),
      );
    }),

  'Clusters answer': ({ clusters }) =>
    clusters.filter(isNotReady).flatMap((cluster) => {
      const { name, namespace = '' } = cluster.metadata;
      const what = `Cluster ${name} in ${namespace} does not answer`;
      return warning(what, [`kubectl convoy cluster status ${name} -n ${namespace}`], messageOf(cluster));
    }),

  'health rules are valid': ({ ruleSets }) =>
    ruleSets.filter(isNotReady).flatMap((rules) => {
      const { name } = rules.metadata;
      const what = `the health rules ${name} do not work: their objects are assessed without them`;
      return error(what, [`kubectl edit globalhealthruleset ${name}`], messageOf(rules));
    }),
};

function readyOf({ status }: KubeObject | Release): Condition | undefined {
  return conditionOf((status as { conditions?: Condition[] } | undefined)?.conditions, 'Ready');
}

function isNotReady(object: KubeObject): boolean {
  return readyOf(object)?.status === 'False';
}

function messageOf(object: KubeObject | Release): string {
  return readyOf(object)?.message ?? '';
}
