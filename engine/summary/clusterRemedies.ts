import type { Cluster } from '../../api/cluster.ts';
import type { ClusterReason } from '../../api/conditions.ts';
import { RESOURCES } from '../../api/group.ts';
import { DEFAULTS } from '../../api/limits.ts';
import type { Advice } from './advice.ts';
import { remedyForError, remedyForNoStatus } from './remedies.ts';
import { shellWord } from '../../api/text.ts';

type ClusterRemedy = (cluster: Cluster) => Advice;

const CLUSTERS = `${RESOURCES.Cluster.plural}.${RESOURCES.Cluster.group}`;
const editSecret: ClusterRemedy = (cluster) => {
  const { namespace, name } = secretOf(cluster);
  return [{ command: `kubectl -n ${namespace} edit secret ${shellWord(name)}` }];
};

/** What a user can do about each reason of the Ready condition of a Cluster. */
const REMEDIES: Readonly<Record<ClusterReason, ClusterRemedy>> = {
  Connected: () => [],
  KubeconfigMissing: (cluster) => {
    const { namespace, name, key } = secretOf(cluster);
    return [
      'Create the Secret, or add the missing key. Convoy uses it immediately:',
      {
        command: `kubectl -n ${namespace} create secret generic ${shellWord(name)} --from-file=${shellWord(key)}=KUBECONFIG`,
      },
      'If `cluster add` has created the Cluster, run that again with `--force` instead.',
    ];
  },
  KubeconfigRefused: (cluster) => [
    'Fix the kubeconfig in the Secret. Convoy uses it immediately. For the supported fields, see docs/guides/clusters.md.',
    ...editSecret(cluster),
  ],
  Unreachable: () => [
    'Check that the API server in the kubeconfig is running, and that the controller can reach it. Convoy retries automatically, at least every 30 s.',
  ],
  AccessDenied: (cluster) => [
    'Renew the credentials in the Secret. Convoy uses them immediately:',
    ...editSecret(cluster),
    'If `cluster add` has created the Cluster, run that again instead.',
  ],
  UnexpectedError: remedyForError,
};

/**
 * @returns lines that say what to do about a Cluster with this reason
 */
export function clusterRemedy(cluster: Cluster, reason: string): Advice {
  const lines =
    reason === '-' ? remedyForNoStatus() : (ofIdentity(cluster, reason) ?? known(reason)(cluster));
  return [...lines, ...(cluster.spec?.paused === true ? resume(cluster) : [])];
}

function ofIdentity(
  { metadata: { namespace = '', name }, spec }: Cluster,
  reason: string,
): Advice | undefined {
  if (spec?.kubeconfig?.identity === undefined) return undefined;
  if (reason === 'KubeconfigRefused')
    return ['Fix spec.kubeconfig:', { command: `kubectl -n ${namespace} edit ${CLUSTERS} ${name}` }];
  return reason === 'AccessDenied'
    ? [
        'Do what the message above says (docs/guides/identity.md). Convoy retries automatically, at least every 30 s.',
      ]
    : undefined;
}

function known(reason: string): ClusterRemedy {
  return Object.hasOwn(REMEDIES, reason) ? REMEDIES[reason as ClusterReason] : () => [];
}

const resume: ClusterRemedy = ({ metadata: { namespace = '', name } }) => [
  'The Cluster is paused (spec.paused), so changes of its Releases are not applied. To resume them:',
  {
    command: `kubectl -n ${namespace} patch ${CLUSTERS} ${name} --type merge -p '{"spec":{"paused":false}}'`,
  },
];

/** The Secret with the kubeconfig of a Cluster. */
export function secretOf({ metadata, spec }: Cluster): { namespace: string; name: string; key: string } {
  const { name = '', key = DEFAULTS.kubeconfigKey } = spec?.kubeconfig?.secretRef ?? {};
  return { namespace: metadata.namespace ?? '', name, key };
}
